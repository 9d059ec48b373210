package io.acko.adapters.simulation.operator;

import io.acko.adapters.contracts.BackupClientContract;
import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.application.port.kubernetes.BackupClient;

class StoreBackupClientTest extends BackupClientContract {
  private final StoreContractEnvironment environment = new StoreContractEnvironment();

  @Override
  protected ContractEnvironment environment() {
    return environment;
  }

  @Override
  protected BackupClient client() {
    return new StoreBackupClient(environment.store());
  }
}
