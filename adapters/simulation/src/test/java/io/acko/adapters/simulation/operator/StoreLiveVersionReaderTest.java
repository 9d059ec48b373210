package io.acko.adapters.simulation.operator;

import io.acko.application.port.ContractEnvironment;
import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.application.port.kubernetes.LiveVersionReaderContract;

class StoreLiveVersionReaderTest extends LiveVersionReaderContract {
  private final StoreContractEnvironment environment = new StoreContractEnvironment();

  @Override
  protected ContractEnvironment environment() {
    return environment;
  }

  @Override
  protected LiveVersionReader latest() {
    return environment.process().versionReader();
  }
}
