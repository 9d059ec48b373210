package io.acko.adapters.simulation.aerospike.server;

import io.acko.adapters.simulation.aerospike.conf.ServerConf;
import io.acko.adapters.simulation.aerospike.data.BulkRecords;
import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.data.MigrationRate;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.data.SystemMetadata;
import io.acko.adapters.simulation.aerospike.data.TimerQueue;
import io.acko.adapters.simulation.engine.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * All simulated servers and their storage.
 *
 * <p>Each call first advances the model to the given time, which must not decrease.
 */
public final class Mesh {
  private MeshSettings settings;
  private final RandomStream random;
  private final TimerQueue time = new TimerQueue();
  private final List<HeartbeatGroup> groups = new ArrayList<>();
  private final List<Server> running = new ArrayList<>();
  private final DiskStore diskStore;
  private final OrphanState orphans = new OrphanState(this);
  private final Disturbances disturbances = new Disturbances(this);
  private BulkRecords bulk = BulkRecords.none();
  private final Map<String, BulkRecords> bulkByNamespace = new TreeMap<>();
  private long recordBytes = StorageUsage.RECORD_BYTES;
  private final List<MeshListener> listeners = new ArrayList<>();
  private long namesUnresolvedUntil = Long.MIN_VALUE;

  public Mesh(MeshSettings settings, RandomStream random) {
    this.settings = settings;
    this.random = random;
    this.diskStore = new DiskStore(settings.partitions());
  }

  public void listen(MeshListener listener) {
    listeners.add(listener);
  }

  /** Returns the servers that are running, including those that outlive their pod. */
  public List<Server> running() {
    return List.copyOf(running);
  }

  /** Returns the data of the running servers and the data that stopped servers left on a volume. */
  public List<NodeNamespace> data() {
    return Stream.concat(
            running.stream().flatMap(server -> server.namespaces().stream()),
            diskStore.all().stream())
        .toList();
  }

  /** Starts a server with a valid configuration. */
  public Server start(ServerStartParameters order, long now) {
    advance(now);
    Server server = new Server(order, diskStore.metadata(order), now);
    running.add(server);
    applyRecordBytes(server);
    int records = diskStore.load(server);
    server.namespaces().forEach(data -> data.bulk().join(bulk(data.namespace())));
    boolean loadsBulk = server.namespaces().stream().anyMatch(data -> data.bulk().records() > 0);
    Duration coldStart = loadsBulk ? bulk.profile().coldStart() : Duration.ZERO;
    notifyListeners(listener -> listener.started(server));
    server.namespaces().forEach(data -> new NamespaceSupervisor(this, server, data).start());
    after(
        settings.timings().opening(random, records) + coldStart.toMillis(),
        () -> {
          server.open();
          after(settings.timings().between(random, 50, 150), () -> settle(server));
        });
    advance(now);
    return server;
  }

  /** Stops a server. An unclean stop loses unflushed writes. */
  public void stop(Server server, boolean cleanly, long now) {
    advance(now);
    if (!server.isRunning()) {
      return;
    }
    if (!cleanly) {
      notifyListeners(listener -> listener.beforeKill(server));
    }
    server.end();
    running.remove(server);
    diskStore.store(server, cleanly, now);
    notifyListeners(listener -> listener.stopped(server));
    if (!cleanly) {
      notifyListeners(listener -> listener.failed(server));
    }
    long lastHeartbeat =
        now - settings.timings().between(random, 0, (int) server.heartbeat("interval"));
    server.heartbeatGroup().ifPresent(group -> group.heartbeatsStopped(server, lastHeartbeat));
    advance(now);
  }

  /** Overwrites the headers of a server's files and devices, which it reads only at its start. */
  public void damage(Server server) {
    diskStore.damage(server);
  }

  /** Returns a file or device that keeps a server with this configuration from starting. */
  public Optional<String> damagedPath(ServerConf conf, VolumeMounts mounts) {
    return diskStore.damagedPath(conf, mounts);
  }

  /** Returns a device whose erasure is unfinished. No server starts on it. */
  public Optional<String> partlyErasedPath(ServerConf conf, VolumeMounts mounts) {
    return diskStore.partlyErasedPath(conf, mounts);
  }

  /** Returns whether a server has initialized this data file or device since it was last erased. */
  public boolean hasHeader(String volume, String path) {
    return diskStore.hasHeader(volume, path);
  }

  /** Erases a volume. */
  public void wipe(String volume) {
    List<NodeNamespace> data = diskStore.wipe(volume);
    notifyListeners(listener -> listener.erased(volume, data));
  }

  /** Empties one data file or device on a volume. */
  public void empty(String volume, String path) {
    files().image(VolumeFiles.id(volume, path)).ifPresent(StorageImage::truncate);
    loseRecords(volume, path);
  }

  /** Returns the {@link VolumeFiles#id} of each file on a volume. */
  public List<String> filesOn(String volume) {
    return diskStore.filesOn(volume);
  }

  /** Removes a file by its {@link VolumeFiles#id}, with the records or metadata that it holds. */
  public void removeFile(String id) {
    if (diskStore.removeFile(id)) {
      loseRecords(VolumeFiles.volumeOf(id), VolumeFiles.pathOf(id));
    }
  }

  /** Returns what pods can read and write on the volumes. */
  public VolumeFiles files() {
    return diskStore.files();
  }

  /** Drops the records of a file or device whose header has been overwritten. */
  public void loseRecords(String volume, String path) {
    List<NodeNamespace> data = diskStore.empty(volume, path);
    notifyListeners(listener -> listener.erased(volume, data));
  }

  /** Runs all events due by {@code now}. */
  public void advance(long now) {
    time.runUntil(now);
  }

  /** Returns client access through a server, or empty if it accepts no clients. */
  public Optional<DataPath> through(Server server, String namespace, long now) {
    advance(now);
    boolean masterCommits =
        server
            .settings()
            .namespace(namespace)
            .flatMap(list -> list.get("write-commit-level-override"))
            .equals(Optional.of("master"));
    return server.isOpen() && server.clusterView().partitionGeneration() >= 0
        ? server
            .nodeNamespace(namespace)
            .map(
                nodeNamespace ->
                    new DataPath(nodeNamespace, masterCommits, now, time::noteActivity))
        : Optional.empty();
  }

  /**
   * Returns whether a newly started server passes the readiness probe. The conditions are:
   *
   * <ul>
   *   <li>The server is listening and allows migrations.
   *   <li>The server has no migrations left, or it holds (pauses) migrations.
   *   <li>Its cluster contains a majority of the listening servers.
   * </ul>
   */
  public boolean hasJoined(Server server) {
    ClusterView view = server.clusterView();
    boolean awaitsRecords = server.hasMigrationsLeft() && !server.holdsMigrations();
    if (!server.isOpen() || !view.migrateAllowed() || awaitsRecords) {
      return false;
    }
    long others =
        running.stream()
            .filter(one -> one != server && one.isOpen() && one.isPeerOf(server))
            .count();
    // Without DNS, the probe cannot check which seeds are running, so all seeds count.
    long unknown = time.now() < namesUnresolvedUntil ? server.seeds().size() : 0;
    return 2L * view.size() > Math.max(others, unknown) + 1;
  }

  /** Sets an item of system metadata in a server's cluster, or removes it if the value is empty. */
  public void setMetadata(
      Server server, SystemMetadata.Module module, String key, Optional<String> value) {
    server.metadata().set(module, key, value, time.now());
    running.stream()
        .filter(
            one ->
                one.receivesHeartbeatsOf(server)
                    && server.clusterView().succession().contains(one.id()))
        .forEach(one -> one.metadata().merge(server.metadata()));
  }

  /** Reforms the cluster if this server is its principal. */
  public String recluster(Server server) {
    return server
        .heartbeatGroup()
        .map(group -> group.recluster(server))
        .orElse("ignored-by-non-principal");
  }

  /** Makes a node rejoin its cluster. */
  public void resetHeartbeat(Server server) {
    server.heartbeatGroup().ifPresent(group -> group.rejoin(server));
  }

  /**
   * Fails DNS lookups until the given time. Starting nodes find no seeds; existing connections are
   * unaffected.
   */
  public void resolveNoNames(long until) {
    namesUnresolvedUntil = until;
    listeners.forEach(listener -> listener.disturbed(until));
  }

  /**
   * Isolates a node from its peers, but not from clients, until the given time. Such an isolation
   * was not measured on real servers. The model combines two cases that were measured: the loss of
   * a node, and the merge of two clusters.
   */
  public void cutOff(Server server, long until) {
    if (!server.isRunning() || server.isCutOff() || server.heartbeatGroup().isEmpty()) {
      return;
    }
    notifyListeners(listener -> listener.beforeCutOff(server));
    server.cutOff(true);
    notifyListeners(listener -> listener.isolated(server));
    notifyListeners(listener -> listener.failed(server));
    server.heartbeatGroup().ifPresent(group -> group.heartbeatsStopped(server, time.now()));
    long alone = time.now() + settings.timings().expiry(server) + server.heartbeat("interval");
    at(
        alone,
        () -> {
          orphans.make(server);
          settle(server);
        });
    at(Math.max(until, alone + 1), () -> reconnect(server));
  }

  /** Ends the isolation of a node. Its peers must have noticed that isolation already. */
  public void reconnect(Server server) {
    server.cutOff(false);
    seek(server);
  }

  /**
   * Starts or ends the effect of a wrong MTU on a server's machine. Heartbeats still pass, but
   * writes to replicas time out, and no new cluster with this server finishes forming (measured on
   * server 8.1.2). The model treats every record as large, and lets running migrations continue.
   */
  public void loseLargePackets(Server server, boolean loses) {
    server.loseLargePackets(loses);
  }

  /** Called when a server gets a new seed. */
  public void seedAdded(Server server) {
    after(settings.timings().between(random, 100, 1_500), () -> meet(server));
  }

  /** Called when a parameter that affects other nodes changes. */
  public void settingChanged(Server server, String parameter) {
    server.reconfigured();
    notifyListeners(listener -> listener.reconfigured(server, parameter));
    switch (parameter) {
      case "migrate-threads" ->
          server
              .heartbeatGroup()
              .flatMap(HeartbeatGroup::cluster)
              .ifPresent(cluster -> cluster.resume(server));
      case "min-cluster-size" ->
          server.heartbeatGroup().ifPresent(group -> group.reconsider(server));
      case "cluster-name" -> renamed(server);
      default -> after(untilCheck(server), () -> checkRoom(server));
    }
  }

  public Disturbances disturbances() {
    return disturbances;
  }

  /** Returns whether DNS lookups succeed. */
  public boolean resolvesNames() {
    return time.now() >= namesUnresolvedUntil;
  }

  void notifyListeners(Consumer<MeshListener> event) {
    listeners.forEach(event);
    time.noteActivity();
  }

  OrphanState orphans() {
    return orphans;
  }

  MeshSettings settings() {
    return settings;
  }

  RandomStream random() {
    return random;
  }

  public TimerQueue time() {
    return time;
  }

  void after(long wait, Runnable action) {
    time.at(time.now() + wait, action);
  }

  void at(long when, Runnable action) {
    time.at(when, action);
  }

  /**
   * Adds a server to the heartbeat group that it reaches. Several such groups are merged. If it
   * reaches none, or DNS fails, it starts a new group.
   */
  private void settle(Server server) {
    if (!server.isRunning()) {
      return;
    }
    boolean finds = resolvesNames();
    if (!finds) {
      notifyListeners(listener -> listener.isolated(server));
      seek(server);
    }
    List<HeartbeatGroup> within = finds ? around(server) : List.of();
    if (within.isEmpty()) {
      within = List.of(new HeartbeatGroup(this));
      groups.add(within.getFirst());
    }
    HeartbeatGroup first = within.getFirst();
    within.stream().skip(1).forEach(first::absorb);
    groups.removeIf(HeartbeatGroup::isEmpty);
    if (!groups.contains(first)) {
      groups.add(first);
    }
    first.arrived(server);
  }

  private List<HeartbeatGroup> around(Server server) {
    return groups.stream().filter(one -> one.isLinkedTo(server)).toList();
  }

  /** Retries the seeds until their names resolve. */
  private void seek(Server server) {
    if (time.now() < namesUnresolvedUntil) {
      after(Math.max(1, settings.timings().between(random, 1_000, 2_000)), () -> seek(server));
    } else {
      meet(server);
    }
  }

  /** Merges all other heartbeat groups that a server reaches into the server's own group. */
  private void meet(Server server) {
    HeartbeatGroup own = server.heartbeatGroup().orElse(null);
    if (own != null && server.isRunning()) {
      around(server).stream().filter(other -> other != own).forEach(own::absorb);
      groups.removeIf(HeartbeatGroup::isEmpty);
    }
  }

  /** Peers drop the node after three heartbeats with a different cluster name. */
  private void renamed(Server server) {
    long dropDelay = 3 * server.heartbeat("interval");
    long lastHeartbeat = time.now() + dropDelay - settings.timings().expiry(server);
    server.heartbeatGroup().ifPresent(group -> group.heartbeatsStopped(server, lastHeartbeat));
    after(dropDelay, () -> orphans.make(server));
    after(dropDelay + settings.timings().between(random, 1_500, 3_000), () -> settle(server));
  }

  /**
   * Returns the milliseconds until the next check of the stop-writes thresholds, which runs every
   * ten seconds. Returns 0 if delays are disabled.
   */
  private long untilCheck(Server server) {
    long period = 10_000;
    return settings.timings().measured() ? period - (time.now() - server.started()) % period : 0;
  }

  private void checkRoom(Server server) {
    List<String> stopped = new ArrayList<>();
    for (NodeNamespace data : server.namespaces()) {
      StorageUsage usage = StorageUsage.of(server, data);
      if (usage.stops()) {
        stopped.add(data.namespace());
      }
      if (usage.stops() || usage.outOfBlocks()) {
        notifyListeners(listener -> listener.full(server, usage));
      }
    }
    server.stopWrites(stopped);
  }

  private void checkRoomPeriodically(Server server) {
    if (server.isRunning()) {
      checkRoom(server);
      after(10_000, () -> checkRoomPeriodically(server));
    }
  }

  /** Sets the speed of the migrations that begin from now on. */
  public void setMigrationRate(MigrationRate rate) {
    settings = new MeshSettings(settings.partitions(), settings.timings(), rate);
  }

  /** Sets the storage that each record takes, so that a few records can fill a namespace. */
  public void setRecordBytes(long bytes) {
    recordBytes = bytes;
    running.forEach(this::applyRecordBytes);
  }

  /** Fills the only namespace of a stable cluster. */
  public void fill(BulkRecords records) {
    fill(running.getFirst().namespaces().getFirst().namespace(), records);
  }

  /** Fills one namespace of a stable cluster. */
  public void fill(String namespace, BulkRecords records) {
    bulk = records;
    bulkByNamespace.put(namespace, records);
    running.forEach(
        server -> server.nodeNamespace(namespace).ifPresent(data -> data.bulk().fill(records)));
  }

  /** Fragments the storage of all running servers, as many random updates of their records do. */
  public void fragment() {
    running.forEach(server -> server.namespaces().forEach(NodeNamespace::fragment));
  }

  /** Returns the records of the latest {@code fill}, which the model counts but does not store. */
  public BulkRecords bulk() {
    return bulk;
  }

  BulkRecords bulk(String namespace) {
    return bulkByNamespace.getOrDefault(namespace, bulk);
  }

  /**
   * Lets each server at an eviction threshold begin to evict, without waiting for its next cycle.
   */
  public void startDueEvictions() {
    for (Server server : running) {
      server
          .namespaces()
          .forEach(data -> new NamespaceSupervisor(this, server, data).startDueEviction());
    }
  }

  private void applyRecordBytes(Server server) {
    boolean checked = server.hasLargeRecords();
    server.recordBytes(recordBytes);
    if (!checked && server.hasLargeRecords()) {
      after(10_000, () -> checkRoomPeriodically(server));
    }
  }
}
