package io.acko.adapters.simulation.operator;

import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.adapters.contracts.LiveVersionReaderContract;
import io.acko.application.port.kubernetes.LiveVersionReader;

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
