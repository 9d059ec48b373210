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
import io.acko.adapters.simulation.oracle.BackupRetryOracle;
import io.acko.adapters.simulation.oracle.OracleViolations;
import io.acko.application.port.runtime.ReconcileListener;
import io.acko.domain.backup.store.BackupOrigin;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.BackupScheduleSpec;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.UnconfirmedBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs a backup schedule that keeps only one or two backups. Meanwhile, data is lost and restored,
 * and the operator, the API server and the backup store fail.
 *
 * <p>At the end, the number of backups must be within the retention limit again. If data may have
 * been lost, the simulated user first confirms that the newest backup is good.
 *
 * <p>The {@code FaultScheduler} records the random values that pass through it, so that a failing
 * run can be replayed and simplified. If the replayed script lacks a choice, the {@code fallback}
 * applies, or false for a flag.
 */
final class BackupWorkload {
  private static final List<String> KEYS =
      IntStream.range(0, 80).mapToObj(i -> "key-" + i).toList();

  /** The keys that are written at the start. Each later action writes one of the other keys. */
  private static final List<String> ORIGINAL = KEYS.subList(10, 70);

  private static final Duration LENGTH = Duration.ofMinutes(4);
  private static final Duration INTERVAL = Duration.ofMinutes(2);
  private static final Duration LONG_OUTAGE = Duration.ofMinutes(13);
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
  private final BackupRetryOracle retries;

  /** The schedule's {@code retention.maxCount}. */
  private final int kept;

  private BackupProcess process;

  /**
   * Counts the actions. The count gives unique names, and selects between the variants of an
   * action.
   */
  private int turns;

  /** How often {@link #dip} has run. */
  private int dips;

  private int outages;

  /**
   * Whether an action outside {@link #HARMLESS} has run, so that the user may have to confirm a
   * backup.
   */
  private boolean needsPerson;

  private Instant end = Instant.MIN;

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
    STORE_OUTAGE,
    LONG_OUTAGE,
    DAMAGE_MANIFEST,
    LOSE_MANIFEST,
    APPEND_LINE_BREAK,
    OTHER_CLUSTER,
    FUTURE_DATE,
    GRADUAL_LOSS,
    DIP
  }

  /** The actions that never make a backup need a confirmation, however often they run. */
  private static final List<Action> HARMLESS =
      List.of(
          Action.COPY_RESOURCES,
          Action.BACK_UP,
          Action.KILL_OPERATOR,
          Action.KILL_JOBS,
          Action.STORE_OUTAGE,
          Action.LONG_OUTAGE,
          Action.APPEND_LINE_BREAK,
          Action.OTHER_CLUSTER,
          Action.FUTURE_DATE,
          Action.DIP);

  BackupWorkload(SimulationEnvironment env, InjectedBug bug, OracleViolations violations) {
    this.env = env;
    this.engine = env.engine();
    this.objects = env.kubernetes().store();
    this.random = engine.seed().stream("backups");
    this.bug = bug;
    this.violations = violations;
    this.oracle = new BackupOracle(store, engine::now, ORIGINAL, violations);
    this.retries = new BackupRetryOracle(objects, engine::now, violations);
    this.kept =
        env.faultScheduler().number("schedule", "kept", 1 + random.nextInt(2), /* fallback= */ 1);
    this.process = startProcess();
  }

  void run() {
    createCluster();
    SwarmFaults apiFaults = new SwarmFaults(engine.seed(), env.faultScheduler());
    if (env.faultScheduler().flag("api", "faults", random.happens(0.3))) {
      env.kubernetes().api().add(apiFaults);
    }
    List<Action> actions = random.happens(0.25) ? HARMLESS : List.of(Action.values());
    env.faultScheduler()
        .plan("disasters", 2 + random.nextInt(6), () -> drawn(actions), this::execute);
    engine.run(LENGTH.plus(INTERVAL));
    if (end.isAfter(engine.now())) {
      engine.run(Duration.between(engine.now(), end));
    }
    retries.checkNoRetryIsOverdue();
    apiFaults.stop();
    findBackup();
    requireRetentionResumes();
    process.kill();
  }

  private void createCluster() {
    FaultScheduler choices = env.faultScheduler();
    var _ = new SimulatedJobs(engine, objects, env.aerospike(), store, KEYS);
    objects.listen(oracle);
    objects.listen(retries);
    env.user()
        .spec()
        .size(choices.number("cluster", "size", 2 + random.nextInt(3), /* fallback= */ 2));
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

  /**
   * Creates a restore that names no backup, so that the oracle can check which backup the operator
   * selects. This happens before the user's final confirmation.
   */
  private void findBackup() {
    ObjectKey restore = key(BackupKind.RESTORE, "last");
    create(restore, JsonObject.build().put("source", STORE));
    engine.runUntil(
        () -> status(restore).has("backup") || status(restore).has("phase", "Failed"),
        needsPerson ? INTERVAL : TIMEOUT);
    if (!needsPerson && !status(restore).has("backup")) {
      violations.reportBlocking(
          oracle, "a restore finds no backup, although nothing was lost: " + status(restore));
    }
  }

  /** Requires that the schedule takes a new backup, and deletes old backups down to its limit. */
  private void requireRetentionResumes() {
    env.user().spec().override(JsonObject.EMPTY);
    env.user().edit(cluster -> cluster.with("spec", cluster.map("spec").without("bootstrap")));
    String last = oracle.stored().getLast();
    // After each temporary drop in records (a dip), the preceding backup is kept until a
    // confirmation.
    int limit = needsPerson ? kept : kept + dips;
    for (int minute = 0; minute < TIMEOUT.toMinutes(); minute++) {
      deleteAll(BackupKind.RESTORE.kind());
      if (needsPerson) {
        confirm(oracle.stored().getLast());
      }
      if (engine.runUntil(
          () -> !oracle.stored().getLast().equals(last) && directoriesOfSchedule() <= limit,
          Duration.ofMinutes(1))) {
        return;
      }
    }
    violations.reportBlocking(
        oracle, "backups and retention do not resume: " + store.directories());
  }

  private long directoriesOfSchedule() {
    return store.directories().stream()
        .filter(id -> id.contains(SCHEDULE.name()) && oracle.isLeftToRetention(id))
        .count();
  }

  private FaultScheduler.PlannedAction drawn(List<Action> actions) {
    Action action = actions.get(random.nextInt(actions.size()));
    return new FaultScheduler.PlannedAction(action.name(), random.between(Duration.ZERO, LENGTH));
  }

  private void execute(ScheduledAction scheduled) {
    scheduled.markStarted();
    engine.addTrace("disasters", "runs", scheduled.name());
    write(KEYS.get(turns++));
    Action action = Action.valueOf(scheduled.name());
    needsPerson |= !HARMLESS.contains(action);
    switch (action) {
      case CRASH_TWO_SERVERS ->
          env.user().pods().stream().limit(2).forEach(pod -> env.kubernetes().crash(pod.key()));
      // Deletes all records, a half or a fifth, so that only some drops are sharp.
      case DELETE_RECORDS -> deleteEvery(List.of(1, 2, 5).get(turns % 3));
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
      case DAMAGE_MANIFEST ->
          damage(
              id -> store.editManifest(id, text -> text.replace("\"records\":", "\"records\":1")));
      case LOSE_MANIFEST -> damage(store::loseManifest);
      case APPEND_LINE_BREAK ->
          store.complete().forEach(id -> store.editManifest(id, text -> text + "\n"));
      case OTHER_CLUSTER -> addBackupOfOtherCluster();
      case FUTURE_DATE ->
          store.copy(oracle.stored().getFirst(), plant(Duration.ofDays(365)).text());
      case GRADUAL_LOSS -> loseGradually();
      case DIP -> dip();
      case STORE_OUTAGE -> outage(FailureReason.STORE_UNAVAILABLE, Duration.ofSeconds(40));
      case LONG_OUTAGE -> longOutage();
    }
  }

  /**
   * Makes the backup store fail for long enough to open the breaker of a restore, or of a backup
   * that is not replaced.
   */
  private void longOutage() {
    outage(
        turns % 2 == 0 ? FailureReason.STORE_ACCESS_DENIED : FailureReason.BUCKET_NOT_FOUND,
        LONG_OUTAGE);
    if (needsPerson) {
      create(
          key(BackupKind.RESTORE, "restore-" + turns),
          JsonObject.build().put("source", STORE).put("existingRecords", "Keep"));
    }
    extendRun(LONG_OUTAGE.plus(BackupRetryOracle.LONGEST_WAIT));
  }

  private void outage(FailureReason reason, Duration length) {
    outages++;
    store.setOutage(Optional.of(reason));
    engine.after(
        length,
        () -> {
          if (--outages == 0) {
            store.setOutage(Optional.empty());
          }
        });
  }

  /** Deletes every n-th of the present records, and returns their keys. */
  private List<String> deleteEvery(int step) {
    Optional<DataPath> path = connection();
    if (path.isEmpty()) {
      return List.of();
    }
    List<String> present =
        KEYS.stream().filter(key -> path.get().read(key) instanceof DataPath.Read.Found).toList();
    List<String> deleted =
        IntStream.iterate(0, i -> i < present.size(), i -> i + step)
            .mapToObj(present::get)
            .toList();
    for (String key : deleted) {
      path.get().delete("", key);
      oracle.deleted(key);
    }
    return deleted;
  }

  /**
   * Deletes a quarter of the records in each of three backup intervals. The operator tolerates a
   * single drop of that size, but together the drops remove more than half of the records.
   */
  private void loseGradually() {
    for (int step = 0; step < 3; step++) {
      engine.after(INTERVAL.multipliedBy(step), () -> deleteEvery(4));
    }
    extendRun(INTERVAL.multipliedBy(4));
  }

  /** The application deletes all records or a half, and loads them again after a backup. */
  private void dip() {
    List<String> deleted = deleteEvery(1 + turns % 2);
    engine.after(INTERVAL.plusSeconds(30), () -> deleted.forEach(this::write));
    dips++;
    extendRun(INTERVAL.multipliedBy(4));
  }

  /**
   * Makes the run last at least this much longer. The schedule can then take and delete further
   * backups before the user's final confirmation.
   */
  private void extendRun(Duration time) {
    end = Collections.max(List.of(end, engine.now().plus(time)));
  }

  /** Applies a fault to the newest backup or to the oldest. */
  private void damage(Consumer<String> fault) {
    String id = turns % 2 == 0 ? oracle.stored().getLast() : oracle.stored().getFirst();
    fault.accept(id);
    oracle.damaged(id);
  }

  /**
   * Adds a backup of another cluster whose schedule has the same name. About half of these backups
   * are damaged.
   */
  private void addBackupOfOtherCluster() {
    BackupId id = plant(Duration.ZERO);
    store.add(
        id,
        new ClusterKey(SCHEDULE.namespace(), "other"),
        SCHEDULE.name(),
        new BackupOrigin(
            new Uid("other"),
            Instant.EPOCH,
            /* maxDropPercent= */ 0,
            List.of(),
            /* acceptsMissingBins= */ false),
        Map.of("test", KEYS));
    if (turns % 2 == 0) {
      store.editManifest(id.text(), text -> text.substring(0, text.length() / 2));
    }
  }

  /** Returns the ID for a backup that none of the cluster's Jobs has written. */
  private BackupId plant(Duration ahead) {
    String id = BackupId.prefix(engine.now().plus(ahead), SCHEDULE.name()) + "-planted" + turns;
    oracle.planted(id);
    return new BackupId(id);
  }

  private JsonObject status(ObjectKey key) {
    return objects.get(key).map(one -> one.body().map("status")).orElse(JsonObject.EMPTY);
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

  /**
   * Confirms the backup that the status of the schedule reports as unconfirmed, if there is one.
   */
  private void confirm() {
    objects
        .get(SCHEDULE)
        .flatMap(one -> one.body().text("status", "unconfirmedBackup"))
        .flatMap(text -> UnconfirmedBackup.parse(text, List.of()))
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
            violations.reportBlocking(oracle, problem);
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
