package io.acko.adapters.simulation.operator;

import io.acko.application.port.ContractEnvironment;
import io.acko.application.port.kubernetes.ForceRetryRequester;
import io.acko.application.port.kubernetes.ForceRetryRequesterContract;

class StoreForceRetryRequesterTest extends ForceRetryRequesterContract {
  private final StoreContractEnvironment environment = new StoreContractEnvironment();
  private final ForceRetryRequester tested = environment.process().annotator();

  @Override
  protected ContractEnvironment environment() {
    return environment;
  }

  @Override
  protected ForceRetryRequester annotator() {
    return tested;
  }
}
