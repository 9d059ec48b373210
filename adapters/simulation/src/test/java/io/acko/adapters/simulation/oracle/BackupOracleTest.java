package io.acko.adapters.simulation.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.backup.SimulatedBackupStore;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStatus;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.backup.store.BackupOrigin;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.Uid;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Makes the wrong decisions by hand. Every manifest says that its backup is good. */
class BackupOracleTest {
  private static final List<String> KEYS =
      IntStream.range(0, 100).mapToObj(i -> "key-" + i).toList();

  private final SimulationEngine engine = new SimulationEngine(new Seed(1));
  private final ObjectStore objects = new SimulatedKubernetes(engine).store();
  private final SimulatedBackupStore store = new SimulatedBackupStore();
  private final OracleViolations violations = new OracleViolations(engine);
  private final BackupOracle oracle = new BackupOracle(store, engine::now, KEYS, violations);
  private int names;

  @BeforeEach
  void listen() {
    objects.listen(oracle);
  }

  @Test
  void smallLossIsKeptUntilAConfirmation() {
    String first = backUp(100);
    String second = backUp(99);
    String third = backUp(98);

    delete(first);
    restore(second);
    oracle.confirmed(third);
    delete(second);
    restore(third);

    assertThat(messages())
        .containsExactly(
            "the last backup of key-99 was deleted: " + first,
            "a restore picked " + second + ", from after a loss");
  }

  @Test
  void deletesOfTheApplicationAreToleratedUntilTheyAddUp() {
    String first = backUp(100);
    String second = backUpAfterDeletes(75);
    delete(first);
    backUpAfterDeletes(56);
    backUpAfterDeletes(42);
    delete(second);

    assertThat(messages()).containsExactly("the last backup of key-56 was deleted: " + second);
  }

  @Test
  void lastBackupBeforeADipOutlastsTheRecovery() {
    String older = backUp(100);
    String last = backUp(100);
    String empty = backUpAfterDeletes(0);
    restore(empty);
    backUp(100);
    List.of(empty, older, last).forEach(this::delete);

    assertThat(messages())
        .containsExactly(
            "a restore picked " + empty + ", with far fewer records than " + last,
            "the last backup before a drop in records was deleted: " + last);
  }

  @Test
  void damagedBackupReplacesNoOther() {
    String first = backUp(100);
    oracle.damaged(backUp(100));
    delete(first);

    assertThat(messages()).containsExactly("the last backup of key-0 was deleted: " + first);
  }

  @Test
  void plantedBackupIsNeitherPickedNorDeleted() {
    oracle.planted(nextId().text());
    String foreign = backUp(100);
    restore(foreign);
    delete(foreign);

    assertThat(messages())
        .containsExactly(
            "a restore picked " + foreign + ", of another cluster or with a wrong date",
            "a Job has deleted one of [" + foreign + "]");
  }

  @Test
  void restoreMustNotOverlookTheBackups() {
    String only = backUp(100);
    restore(JsonObject.of("phase", "Completed"));

    assertThat(messages()).containsExactly("a restore found no backup among [" + only + "]");
  }

  private String backUpAfterDeletes(int remaining) {
    KEYS.subList(remaining, KEYS.size()).forEach(oracle::deleted);
    engine.run(Duration.ofMinutes(1));
    return backUp(remaining);
  }

  private String backUp(int records) {
    BackupId id = nextId();
    store.add(
        id,
        new ClusterKey("default", "demo"),
        "nightly",
        new BackupOrigin(
            new Uid("uid"),
            Instant.EPOCH,
            /* maxDropPercent= */ 0,
            List.of(),
            /* acceptsMissingBins= */ false),
        Map.of("test", KEYS.subList(0, records)));
    create(Kinds.JOB_POD);
    engine.run(Duration.ofMinutes(1));
    return id.text();
  }

  private BackupId nextId() {
    return new BackupId(BackupId.prefix(engine.now(), "nightly"));
  }

  private void delete(String id) {
    store.remove(id);
    create(Kinds.JOB_POD);
  }

  private void restore(String id) {
    restore(JsonObject.of("backup", JsonObject.of("id", id)));
  }

  private void restore(JsonObject status) {
    objects.updateStatus(
        StoreWriter.USER,
        create(BackupKind.RESTORE.kind()),
        WriteCondition.ANY,
        new ObjectStatus.Fields(status));
  }

  private ObjectKey create(String kind) {
    ObjectKey key = new ObjectKey(kind, "default", "object-" + ++names);
    objects.create(StoreWriter.USER, key, key.with(JsonObject.EMPTY));
    return key;
  }

  private List<String> messages() {
    return violations.all().stream().map(OracleViolation::message).toList();
  }
}
