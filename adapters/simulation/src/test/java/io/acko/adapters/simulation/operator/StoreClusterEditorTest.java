package io.acko.adapters.simulation.operator;

import io.acko.adapters.contracts.ClusterEditorContract;
import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.application.port.kubernetes.ClusterEditor;

class StoreClusterEditorTest extends ClusterEditorContract {
  private final StoreContractEnvironment environment = new StoreContractEnvironment();
  private final OperatorProcess process = environment.process();

  @Override
  protected ContractEnvironment environment() {
    return environment;
  }

  @Override
  protected ClusterEditor editor() {
    return process.editor();
  }
}
