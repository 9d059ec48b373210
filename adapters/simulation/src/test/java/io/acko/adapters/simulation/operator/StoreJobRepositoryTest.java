package io.acko.adapters.simulation.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.contracts.JobRepositoryContract;
import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.backup.SimulatedBackupStore;
import io.acko.adapters.simulation.backup.SimulatedJobs;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.application.port.kubernetes.JobRepository;
import io.acko.domain.backup.job.BackupJob;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.BackupKind;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

class StoreJobRepositoryTest extends JobRepositoryContract {

  private final SimulationEngine engine = new SimulationEngine(new Seed(1));
  private final SimulatedKubernetes kubernetes = new SimulatedKubernetes(engine);
  private final ObjectKey owner = new ObjectKey(BackupKind.BACKUP.kind(), namespace(), "owner");

  StoreJobRepositoryTest() {
    ObjectStore store = kubernetes.store();
    var _ =
        new SimulatedJobs(
            engine,
            store,
            new SimulatedAerospike(engine, store),
            new SimulatedBackupStore(),
            List.of());
    store.create(StoreWriter.USER, owner, owner.with(JsonObject.EMPTY));
  }

  @Override
  protected JobRepository repository() {
    return new StoreJobRepository(kubernetes.api());
  }

  @Override
  protected final String namespace() {
    return "contract";
  }

  @Override
  protected BackupJob.Owner owner() {
    return new BackupJob.Owner(
        owner.kind(), owner.name(), kubernetes.store().get(owner).orElseThrow().uid());
  }

  @Override
  protected void eventually(BooleanSupplier condition) {
    assertThat(engine.runUntil(condition::getAsBoolean, Duration.ofMinutes(1))).isTrue();
  }
}
