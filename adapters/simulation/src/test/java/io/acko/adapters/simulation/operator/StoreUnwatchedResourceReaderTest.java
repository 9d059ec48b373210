package io.acko.adapters.simulation.operator;

import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.adapters.contracts.UnwatchedResourceReaderContract;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;

class StoreUnwatchedResourceReaderTest extends UnwatchedResourceReaderContract {
  private final StoreContractEnvironment environment = new StoreContractEnvironment();
  private final UnwatchedResourceReader tested = environment.process().unwatchedReader();

  @Override
  protected ContractEnvironment environment() {
    return environment;
  }

  @Override
  protected UnwatchedResourceReader reader() {
    return tested;
  }
}
