package io.acko.adapters.simulation.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.contracts.BackupRepositoryContract;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.application.port.kubernetes.BackupRepository;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.BackupKey;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

class StoreBackupRepositoryTest extends BackupRepositoryContract {

  private final SimulationEngine engine = new SimulationEngine(new Seed(1));
  private final SimulatedKubernetes kubernetes = SimulatedKubernetes.withoutControllers(engine);
  private final BackupRepository repository =
      new StoreBackupRepository(engine, kubernetes.api(), Duration.ofSeconds(1), _ -> {});

  @Override
  protected BackupRepository repository() {
    return repository;
  }

  @Override
  protected String namespace() {
    return "contract";
  }

  @Override
  protected void annotate(BackupKey key, String annotation, String value) {
    JsonObject patch =
        JsonObject.of("metadata", JsonObject.of("annotations", JsonObject.of(annotation, value)));
    kubernetes
        .store()
        .edit(
            StoreWriter.USER,
            StoreBackupRepository.keyOf(key),
            WriteCondition.ANY,
            object -> object.overlaidBy(patch));
  }

  @Override
  protected List<String> eventReasons(BackupKey key) {
    return kubernetes.store().list(Kinds.EVENT).stream()
        .flatMap(event -> event.written().text("reason").stream())
        .toList();
  }

  @Override
  protected void eventually(BooleanSupplier condition) {
    assertThat(engine.runUntil(condition::getAsBoolean, Duration.ofMinutes(1))).isTrue();
  }
}
