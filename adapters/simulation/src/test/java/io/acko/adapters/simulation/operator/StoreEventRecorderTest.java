package io.acko.adapters.simulation.operator;

import io.acko.application.port.ContractEnvironment;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.application.port.kubernetes.EventRecorderContract;

class StoreEventRecorderTest extends EventRecorderContract {
  private final StoreContractEnvironment environment = new StoreContractEnvironment();
  private final EventRecorder tested = environment.process().eventRecorder();

  @Override
  protected ContractEnvironment environment() {
    return environment;
  }

  @Override
  protected EventRecorder recorder() {
    return tested;
  }
}
