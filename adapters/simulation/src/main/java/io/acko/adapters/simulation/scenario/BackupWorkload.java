package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.backup.BackupProcess;
import io.acko.adapters.simulation.backup.SimulatedBackupStore;
import io.acko.adapters.simulation.backup.SimulatedJobs;
import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.engine.decision.FaultScheduler;
import io.acko.adapters.simulation.engine.decision.ScheduledAction;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.adapters.simulation.oracle.BackupOracle;
import io.acko.adapters.simulation.oracle.OracleViolations;
import io.acko.application.port.runtime.ReconcileListener;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.BackupScheduleSpec;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.UnconfirmedBackup;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A schedule with a short retention runs through disasters, restores and faults of the operator,
 * the API server and the store. At the end a person confirms the data, and retention must resume.
 */
final class BackupWorkload {
  private static final List<String> KEYS =
      IntStream.range(0, 80).mapToObj(i -> "key-" + i).toList();

  /** The other keys are written later, one with each action. */
  private static final List<String> ORIGINAL = KEYS.subList(10, 70);

  private static final Duration LENGTH = Duration.ofMinutes(4);
  private static final Duration TIMEOUT = Duration.ofMinutes(30);
  private static final JsonObject STORE = JsonObject.of("s3", JsonObject.of("bucket", "backups"));
  private static final ObjectKey SCHEDULE = key(BackupKind.SCHEDULE, "often");

  private final SimulationEnvironment env;
  private final SimulationEngine engine;
  private final ObjectStore objects;
  private final RandomStream random;
  private final InjectedBug bug;
  private final OracleViolations violations;
  private final SimulatedBackupStore store = new SimulatedBackupStore();
  private final BackupOracle oracle;
  private final int kept;
  private BackupProcess process;
  private int turns;

  private enum Action {
    CRASH_TWO_SERVERS,
    DELETE_RECORDS,
    RECREATE_CLUSTER,
    COPY_RESOURCES,
    LOSE_STATUS,
    RESTORE,
    BACK_UP,
    CONFIRM,
    RESTART_POD,
    KILL_OPERATOR,
    KILL_JOBS,
    STORE_OUTAGE
  }

  BackupWorkload(SimulationEnvironment env, InjectedBug bug, OracleViolations violations) {
    this.env = env;
    this.engine = env.engine();
    this.objects = env.kubernetes().store();
    this.random = engine.seed().stream("backups");
    this.bug = bug;
    this.violations = violations;
    this.oracle = new BackupOracle(store, ORIGINAL, violations);
    this.kept = env.faultScheduler().number("schedule", "kept", 1 + random.nextInt(2), 1);
    this.process = startProcess();
  }

  void run() {
    createCluster();
    SwarmFaults apiFaults = new SwarmFaults(engine.seed(), env.faultScheduler());
    if (env.faultScheduler().flag("api", "faults", random.happens(0.3))) {
      env.kubernetes().api().add(apiFaults);
    }
    env.faultScheduler().plan("disasters", 2 + random.nextInt(6), this::drawn, this::execute);
    engine.run(LENGTH.plusMinutes(2));
    apiFaults.stop();
    requireRetentionResumes();
    process.kill();
  }

  private void createCluster() {
    FaultScheduler choices = env.faultScheduler();
    var _ = new SimulatedJobs(engine, objects, env.aerospike(), store, KEYS);
    objects.listen(oracle);
    env.user().spec().size(choices.number("cluster", "size", 2 + random.nextInt(3), 2));
    env.user().spec().pvcs(choices.flag("cluster", "pvcs", random.happens(0.25)));
    if (choices.flag("cluster", "bootstrap", random.happens(0.5))) {
      env.user()
          .spec()
          .override(
              env.user().spec().build().with("bootstrap", JsonObject.of("restoreFrom", STORE)));
    }
    env.operator().start();
    env.user().applySpec();
    engine.runUntil(() -> env.user().isInPhase(ClusterPhase.COMPLETED), TIMEOUT);
    ORIGINAL.forEach(this::write);
    create(
        SCHEDULE,
        JsonObject.build()
            .put("schedule", "*/2 * * * *")
            .put("destination", STORE)
            .put("retention", JsonObject.of("maxCount", JsonValue.of(kept))));
    engine.runUntil(() -> !store.complete().isEmpty(), TIMEOUT);
  }

  private void requireRetentionResumes() {
    env.user().spec().override(JsonObject.EMPTY);
    env.user().edit(cluster -> cluster.with("spec", cluster.map("spec").without("bootstrap")));
    String last = store.complete().getLast();
    for (int minute = 0; minute < TIMEOUT.toMinutes(); minute++) {
      deleteAll(BackupKind.RESTORE.kind());
      confirm(store.complete().getLast());
      engine.run(Duration.ofMinutes(1));
      long stored =
          store.directories().keySet().stream().filter(id -> id.contains(SCHEDULE.name())).count();
      if (stored <= kept && !store.complete().getLast().equals(last)) {
        return;
      }
    }
    violations.report(
        oracle, "backups and retention do not resume: " + store.directories().keySet());
  }

  private FaultScheduler.PlannedAction drawn() {
    Action action = Action.values()[random.nextInt(Action.values().length)];
    return new FaultScheduler.PlannedAction(action.name(), random.between(Duration.ZERO, LENGTH));
  }

  private void execute(ScheduledAction scheduled) {
    scheduled.markStarted();
    engine.addTrace("disasters", "runs", scheduled.name());
    write(KEYS.get(turns++));
    switch (Action.valueOf(scheduled.name())) {
      case CRASH_TWO_SERVERS ->
          env.user().pods().stream().limit(2).forEach(pod -> env.kubernetes().crash(pod.key()));
      case DELETE_RECORDS -> connection().ifPresent(this::deleteRecords);
      case RECREATE_CLUSTER -> {
        env.user().deleteCluster();
        applyWhenGone();
      }
      case COPY_RESOURCES ->
          Stream.of(BackupKind.values())
              .forEach(kind -> List.copyOf(objects.list(kind.kind())).forEach(this::copy));
      case LOSE_STATUS -> env.user().wipeStatus();
      case RESTORE ->
          create(
              key(BackupKind.RESTORE, "restore-" + turns),
              JsonObject.build()
                  .put("source", STORE)
                  .put("existingRecords", turns % 2 == 0 ? "Keep" : "Overwrite"));
      case BACK_UP ->
          create(
              key(BackupKind.BACKUP, "manual-" + turns),
              JsonObject.build().put("destination", STORE));
      case CONFIRM -> confirm();
      case RESTART_POD -> env.user().delete(Kinds.POD, "demo-0-1");
      case KILL_OPERATOR -> {
        env.operator().crash();
        process.kill();
        process = startProcess();
      }
      case KILL_JOBS -> deleteAll(Kinds.JOB_POD);
      case STORE_OUTAGE -> {
        store.setOutage(Optional.of(FailureReason.STORE_UNAVAILABLE));
        engine.after(Duration.ofSeconds(40), () -> store.setOutage(Optional.empty()));
      }
    }
  }

  /** Deletes all records, a half or a fifth, so that only some drops are sharp. */
  private void deleteRecords(DataPath path) {
    int step = List.of(1, 2, 5).get(turns % 3);
    for (int i = 0; i < KEYS.size(); i += step) {
      path.delete("", KEYS.get(i));
      oracle.deleted(KEYS.get(i));
    }
  }

  /** Replaces a resource with a copy that has no status, as a restore by Velero does. */
  private void copy(StoredObject resource) {
    JsonObject metadata = resource.body().map("metadata");
    JsonObject copied =
        JsonObject.of("labels", metadata.map("labels"))
            .with("annotations", metadata.map("annotations"));
    ObjectKey key = resource.key();
    objects.delete(StoreWriter.USER, key, WriteCondition.ANY);
    objects.create(
        StoreWriter.USER,
        key,
        key.with(resource.spec()).overlaidBy(JsonObject.of("metadata", copied)));
    if (resource.body().at("status", "completionTime").isPresent()) {
      oracle.copied(objects.get(key).orElseThrow().uid());
    }
  }

  /** Runs the command that the status of the schedule names. */
  private void confirm() {
    objects
        .get(SCHEDULE)
        .flatMap(one -> one.body().text("status", "unconfirmedBackup"))
        .flatMap(UnconfirmedBackup::parse)
        .ifPresent(backup -> confirm(backup.id().text()));
  }

  private void confirm(String id) {
    oracle.confirmed(id);
    JsonObject annotations =
        JsonObject.of("annotations", JsonObject.of(BackupScheduleSpec.CONFIRM, id));
    objects.edit(
        StoreWriter.USER,
        SCHEDULE,
        WriteCondition.ANY,
        whole -> whole.overlaidBy(JsonObject.of("metadata", annotations)));
  }

  private void applyWhenGone() {
    if (env.user().isGone()) {
      env.user().applySpec();
    } else if (env.user().cluster().orElseThrow().terminating()) {
      engine.after(Duration.ofSeconds(10), this::applyWhenGone);
    }
  }

  private BackupProcess startProcess() {
    return new BackupProcess(
        engine,
        env.kubernetes(),
        env.aerospike(),
        bug::onJobs,
        problem -> {
          if (problem.contains(ReconcileListener.ReconcileReport.INTERNAL_ERROR)) {
            violations.report(oracle, problem);
          }
        });
  }

  private void write(String key) {
    connection().ifPresent(path -> path.write(key, key, engine.now().toEpochMilli()));
  }

  private Optional<DataPath> connection() {
    return env.user().pods().stream()
        .flatMap(pod -> env.aerospike().through(pod.key(), "test").stream())
        .findFirst();
  }

  private void create(ObjectKey key, JsonObjectBuilder spec) {
    objects.create(
        StoreWriter.USER,
        key,
        key.with(spec.put("clusterName", SimulationEnvironment.CLUSTER.name()).build()));
  }

  private void deleteAll(String kind) {
    List.copyOf(objects.list(kind)).forEach(one -> env.user().delete(kind, one.key().name()));
  }

  private static ObjectKey key(BackupKind kind, String name) {
    return new ObjectKey(kind.kind(), SimulationEnvironment.CLUSTER.namespace(), name);
  }
}
