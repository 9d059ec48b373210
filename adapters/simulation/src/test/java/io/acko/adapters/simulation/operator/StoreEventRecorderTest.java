package io.acko.adapters.simulation.operator;

import io.acko.application.port.ContractEnvironment;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.application.port.kubernetes.EventRecorderContract;

class StoreEventRecorderTest extends EventRecorderContract {
  private final StoreContractWorld world = new StoreContractWorld();
  private final EventRecorder tested = world.process().eventRecorder();

  @Override
  protected ContractEnvironment world() {
    return world;
  }

  @Override
  protected EventRecorder board() {
    return tested;
  }
}
