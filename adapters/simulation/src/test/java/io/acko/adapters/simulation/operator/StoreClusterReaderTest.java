package io.acko.adapters.simulation.operator;

import io.acko.application.port.ContractEnvironment;
import io.acko.application.port.kubernetes.ClusterReader;
import io.acko.application.port.kubernetes.ClusterReaderContract;
import io.acko.application.port.kubernetes.EventRecorder;

class StoreClusterReaderTest extends ClusterReaderContract {
  private final StoreContractWorld world = new StoreContractWorld();
  private final OperatorProcess process = world.process();

  @Override
  protected ContractEnvironment world() {
    return world;
  }

  @Override
  protected ClusterReader records() {
    return process.clusterReader();
  }

  @Override
  protected EventRecorder board() {
    return process.eventRecorder();
  }
}
