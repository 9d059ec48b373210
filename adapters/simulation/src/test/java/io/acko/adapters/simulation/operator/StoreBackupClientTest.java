package io.acko.adapters.simulation.operator;

import io.acko.application.port.ContractEnvironment;
import io.acko.application.port.kubernetes.BackupClient;
import io.acko.application.port.kubernetes.BackupClientContract;

class StoreBackupClientTest extends BackupClientContract {
  private final StoreContractWorld world = new StoreContractWorld();

  @Override
  protected ContractEnvironment world() {
    return world;
  }

  @Override
  protected BackupClient client() {
    return new StoreBackupClient(world.store());
  }
}
