package io.acko.adapters.simulation.operator;

import io.acko.application.port.ContractEnvironment;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.application.port.kubernetes.UnwatchedResourceReaderContract;

class StoreUnwatchedResourceReaderTest extends UnwatchedResourceReaderContract {
  private final StoreContractWorld world = new StoreContractWorld();
  private final UnwatchedResourceReader tested = world.process().unwatchedReader();

  @Override
  protected ContractEnvironment world() {
    return world;
  }

  @Override
  protected UnwatchedResourceReader surveyor() {
    return tested;
  }
}
