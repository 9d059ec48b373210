package io.acko.adapters.simulation.operator;

import io.acko.application.port.ContractEnvironment;
import io.acko.application.port.kubernetes.ForceRetryRequester;
import io.acko.application.port.kubernetes.ForceRetryRequesterContract;

class StoreForceRetryRequesterTest extends ForceRetryRequesterContract {
  private final StoreContractWorld world = new StoreContractWorld();
  private final ForceRetryRequester tested = world.process().annotator();

  @Override
  protected ContractEnvironment world() {
    return world;
  }

  @Override
  protected ForceRetryRequester annotator() {
    return tested;
  }
}
