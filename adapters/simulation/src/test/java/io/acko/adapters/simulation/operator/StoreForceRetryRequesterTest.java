package io.acko.adapters.simulation.operator;

import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.adapters.contracts.ForceRetryRequesterContract;
import io.acko.application.port.kubernetes.ForceRetryRequester;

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
