package io.acko.adapters.simulation.operator;

import io.acko.application.port.ContractEnvironment;
import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.application.port.kubernetes.LiveVersionReaderContract;

class StoreLiveVersionReaderTest extends LiveVersionReaderContract {
  private final StoreContractWorld world = new StoreContractWorld();

  @Override
  protected ContractEnvironment world() {
    return world;
  }

  @Override
  protected LiveVersionReader latest() {
    return world.process().versionReader();
  }
}
