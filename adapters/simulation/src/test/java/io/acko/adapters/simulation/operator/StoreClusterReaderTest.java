package io.acko.adapters.simulation.operator;

import io.acko.adapters.contracts.ClusterReaderContract;
import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.application.port.kubernetes.ClusterReader;
import io.acko.application.port.kubernetes.EventRecorder;

class StoreClusterReaderTest extends ClusterReaderContract {
  private final StoreContractEnvironment environment = new StoreContractEnvironment();
  private final OperatorProcess process = environment.process();

  @Override
  protected ContractEnvironment environment() {
    return environment;
  }

  @Override
  protected ClusterReader records() {
    return process.clusterReader();
  }

  @Override
  protected EventRecorder recorder() {
    return process.eventRecorder();
  }
}
