package io.acko.adapters.simulation.operator;

import io.acko.application.port.ContractEnvironment;
import io.acko.application.port.kubernetes.ClusterEditor;
import io.acko.application.port.kubernetes.ClusterEditorContract;

class StoreClusterEditorTest extends ClusterEditorContract {
  private final StoreContractWorld world = new StoreContractWorld();
  private final OperatorProcess process = world.process();

  @Override
  protected ContractEnvironment world() {
    return world;
  }

  @Override
  protected ClusterEditor editor() {
    return process.editor();
  }
}
