package io.acko.adapters.simulation.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.mapping.BackupMapping;
import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.application.port.kubernetes.JobRepository;
import io.acko.application.port.runtime.ReconcileListener;
import io.acko.domain.backup.job.BackupJob;
import io.acko.domain.backup.store.BackupOrigin;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A cluster with records, both loops of the operator and a backup store. It checks the invariants
 * of backups at every change. With one replica, a scan misses records while a server is down.
 */
public final class BackupFixture {

  static final List<String> KEYS = IntStream.range(0, 40).mapToObj(i -> "key-" + i).toList();
  static final String DESTINATION = "{\"s3\":{\"bucket\":\"backups\",\"prefix\":\"demo\"}}";

  static final Set<String> KINDS =
      Set.of(
          Kinds.JOB,
          Kinds.JOB_POD,
          BackupKind.BACKUP.kind(),
          BackupKind.RESTORE.kind(),
          BackupKind.SCHEDULE.kind());

  private static final String NAMESPACE = "test";
  private static final Duration TIMEOUT = Duration.ofHours(1);

  final WhiteBoxCluster cluster;
  final ObjectStore objects;
  public final SimulatedBackupStore store = new SimulatedBackupStore();
  final Set<String> violations = new TreeSet<>();

  private final SimulationEnvironment env;
  private final SimulationEngine engine;
  private final UnaryOperator<JobRepository> bug;
  private BackupProcess process;

  private BackupFixture(
      WhiteBoxCluster cluster, UnaryOperator<JobRepository> bug, boolean persistent) {
    this.cluster = cluster;
    env = cluster.env();
    engine = env.engine();
    objects = env.kubernetes().store();
    this.bug = bug;
    var _ = new SimulatedJobs(engine, objects, env.aerospike(), store, KEYS);
    objects.listen(this::check);
    process = startProcess();
    cluster.spec().size(2).replicationFactor(1).pvcs(persistent);
    cluster.create().awaitPhase(ClusterPhase.COMPLETED);
  }

  /** Returns a cluster for {@link #withRecords} or {@link #withBackup}, which create it. */
  public static WhiteBoxCluster newCluster() {
    WhiteBoxCluster cluster = new WhiteBoxCluster(1).withBackups();
    cluster.withTimeout(TIMEOUT.multipliedBy(2));
    return cluster;
  }

  /** Returns a cluster whose records survive a restart. */
  public static BackupFixture withRecords(
      WhiteBoxCluster cluster, UnaryOperator<JobRepository> bug) {
    BackupFixture fixture = new BackupFixture(cluster, bug, true);
    KEYS.forEach(key -> fixture.write(key, key));
    cluster.advance(Duration.ofSeconds(10));
    return fixture;
  }

  /** Returns an empty cluster that loses records in a restart, and a store with a backup. */
  static BackupFixture withBackup(WhiteBoxCluster cluster, UnaryOperator<JobRepository> bug) {
    BackupFixture fixture = new BackupFixture(cluster, bug, false);
    fixture.addBackup("20200101T000000Z-old-1", "none");
    return fixture;
  }

  void addBackup(String id, String schedule) {
    addBackup(id, schedule, Map.of(NAMESPACE, KEYS));
  }

  /** Adds a backup that the present cluster continues. */
  void addBackup(String id, String schedule, Map<String, List<String>> keys) {
    BackupOrigin origin =
        new BackupOrigin(
            env.user().cluster().orElseThrow().uid(),
            cluster.status().milestones().noLossSince().orElseThrow(),
            /* maxDropPercent= */ 0,
            List.of(),
            /* acceptsMissingBins= */ false);
    store.add(new BackupId(id), SimulationEnvironment.CLUSTER, schedule, origin, keys);
  }

  private BackupProcess startProcess() {
    return new BackupProcess(
        engine,
        env.kubernetes(),
        env.aerospike(),
        bug,
        problem ->
            require(!problem.contains(ReconcileListener.ReconcileReport.INTERNAL_ERROR), problem));
  }

  void killOperator() {
    process.kill();
    engine.after(Duration.ofSeconds(3), () -> process = startProcess());
  }

  void write(String key, String value) {
    assertThat(connection().write(key, value, engine.now().toEpochMilli()))
        .isInstanceOf(DataPath.Write.Acked.class);
  }

  void write(String key, Duration ttl) {
    assertThat(connection().write("", key, key, engine.now().toEpochMilli(), ttl))
        .isInstanceOf(DataPath.Write.Acked.class);
  }

  void deleteRecords() {
    KEYS.forEach(key -> connection().delete("", key));
  }

  Optional<String> read(String key) {
    return connection().read(key) instanceof DataPath.Read.Found found
        ? Optional.of(found.value())
        : Optional.empty();
  }

  private DataPath connection() {
    return env.aerospike().through(env.user().pods().getFirst().key(), NAMESPACE).orElseThrow();
  }

  public ObjectKey backup(String name) {
    return create(BackupKind.BACKUP, name, "\"destination\":" + DESTINATION);
  }

  public ObjectKey restoreNewest(String name) {
    return create(BackupKind.RESTORE, name, "\"source\":" + DESTINATION);
  }

  /** Creates an hourly schedule that keeps two backups. */
  public ObjectKey schedule() {
    return create(
        BackupKind.SCHEDULE,
        "hourly",
        "\"schedule\":\"0 * * * *\",\"retention\":{\"maxCount\":2},\"destination\":" + DESTINATION);
  }

  ObjectKey create(BackupKind kind, String name, String fields) {
    ObjectKey key = new ObjectKey(kind.kind(), SimulationEnvironment.CLUSTER.namespace(), name);
    objects.create(
        StoreWriter.USER, key, key.with(json("{\"clusterName\":\"demo\"," + fields + "}")));
    return key;
  }

  public void patch(ObjectKey key, String patch) {
    objects.edit(
        StoreWriter.USER, key, WriteCondition.ANY, object -> object.overlaidBy(json(patch)));
  }

  public void force(ObjectKey key) {
    patch(key, "{\"metadata\":{\"annotations\":{\"acko.io/force-reconcile\":\"true\"}}}");
  }

  void delete(ObjectKey key) {
    objects.delete(StoreWriter.USER, key, WriteCondition.ANY);
  }

  void deleteAll(String kind) {
    objects.list(kind).stream().map(StoredObject::key).toList().forEach(this::delete);
  }

  String status(ObjectKey key, String... path) {
    return objects.get(key).flatMap(object -> object.body().map("status").text(path)).orElse("");
  }

  /** Returns the reason and the message of the Ready condition. */
  String ready(ObjectKey key) {
    return objects.get(key).stream()
        .flatMap(object -> object.body().map("status").list("conditions").maps().stream())
        .filter(condition -> condition.text("type").equals(Optional.of("Ready")))
        .map(
            condition ->
                condition.text("reason").orElse("") + ": " + condition.text("message").orElse(""))
        .findAny()
        .orElse("");
  }

  List<String> warnings(ObjectKey key) {
    Optional<String> uid = objects.get(key).map(object -> object.uid().text());
    return objects.list(Kinds.EVENT).stream()
        .map(StoredObject::written)
        .filter(
            event ->
                event.text("regarding").equals(uid)
                    && event.text("type").equals(Optional.of("Warning")))
        .flatMap(event -> event.text("reason").stream())
        .toList();
  }

  public void await(ObjectKey key, BackupPhase phase) {
    engine.runUntil(() -> status(key, "phase").equals(phase.text()), TIMEOUT.multipliedBy(2));
    assertThat(status(key, "phase")).as(ready(key)).isEqualTo(phase.text());
  }

  /** Waits until an attempt has failed for this reason, and the next one is scheduled. */
  void awaitRetry(ObjectKey key, String reason) {
    awaitReason(key, "RetryPending");
    assertThat(ready(key)).contains("(" + reason + ")");
  }

  public void awaitReason(ObjectKey key, String reason) {
    engine.runUntil(() -> ready(key).startsWith(reason), TIMEOUT.multipliedBy(3));
    assertThat(ready(key)).startsWith(reason);
  }

  /** Lets time pass, and returns the number of changes to any object. */
  long changesWithin(Duration time) {
    long before = objects.version();
    cluster.advance(time);
    return objects.version() - before;
  }

  private void check(StoreChange change) {
    if (!KINDS.contains(change.key().kind())) {
      return;
    }
    if (change.isOf(Kinds.JOB_POD) && change.kind() == StoreChange.Kind.ADDED) {
      Optional<String> owner = change.after().label(BackupJob.OWNER_UID_LABEL);
      long running =
          objects.list(Kinds.JOB_POD).stream()
              .filter(
                  pod ->
                      pod.label(BackupJob.OWNER_UID_LABEL).equals(owner)
                          && !pod.key().equals(change.key()))
              .filter(pod -> pod.body().text("status", "phase").equals(Optional.of("Running")))
              .count();
      require(running == 0, "two Jobs run for one resource");
    }
    if (change.before().body().text("status", "phase").equals(Optional.of("Completed"))) {
      require(
          result(change.after()).equals(result(change.before())), "a completed status has changed");
    }
    for (StoredObject backup : objects.list(BackupKind.BACKUP.kind())) {
      backup
          .body()
          .text("status", "backup", "id")
          .ifPresent(
              id -> require(store.complete().contains(id), "a completed backup has no manifest"));
    }
  }

  /** Returns the status without the generation, which follows the edits of the spec. */
  private static BackupStatus result(StoredObject transfer) {
    BackupResource read = BackupMapping.read(BackupKind.BACKUP, transfer.body());
    return ((BackupResource.Backup) read).status().withGeneration(0);
  }

  /** Checks that every backup with a manifest has every record. */
  void checkStore() {
    for (String id : store.complete()) {
      require(
          store.keys(id, NAMESPACE).containsAll(KEYS), "a backup with a manifest lacks records");
    }
  }

  void require(boolean holds, String violation) {
    if (!holds) {
      violations.add(violation);
    }
  }

  private static JsonObject json(String text) {
    return JsonParser.parse(text).orElseThrow().asMap();
  }
}
