package io.acko.adapters.simulation.operator;

import io.acko.application.port.ContractEnvironment;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.application.port.kubernetes.UnwatchedResourceReaderContract;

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
