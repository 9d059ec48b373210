package io.acko.adapters.simulation.aerospike.server;

import io.acko.adapters.simulation.aerospike.conf.RuntimeSettings;
import io.acko.adapters.simulation.aerospike.data.MigrationNode;
import io.acko.adapters.simulation.aerospike.data.NodeId;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.data.SystemMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One simulated Aerospike server process. */
public final class Server implements MigrationNode {
  /** The constant {@code system_free_mem_pct} of the model, as recorded from a real server. */
  static final int FREE_MEMORY_PERCENT = 89;

  private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(40);

  private final ServerStartParameters startParameters;
  private final NodeId id;
  private final RuntimeSettings settings;
  private final long started;
  private final SystemMetadata metadata;
  private final ClusterView clusterView = new ClusterView();
  private final PeerLog peers = new PeerLog();
  private final List<String> seeds;
  private final List<NodeNamespace> namespaces = new ArrayList<>();
  private @Nullable HeartbeatGroup heartbeatGroup;
  private boolean cutOff;
  private boolean losesLargePackets;
  private long stalledUntil = Long.MIN_VALUE;
  private boolean open;
  private boolean ended;
  private List<String> stopWrites = List.of();
  private long recordBytes = StorageUsage.RECORD_BYTES;
  private int orphanStates;
  private long reconfigurations;
  private Duration skew = Duration.ZERO;

  Server(ServerStartParameters order, SystemMetadata metadata, long started) {
    this.metadata = metadata;
    this.startParameters = order;
    this.id = NodeId.of(order.conf().nodeId().orElse(order.hardwareId()));
    this.settings = new RuntimeSettings(order.conf(), id.toString(), order.host());
    this.started = started;
    this.seeds = new ArrayList<>(order.conf().seeds());
    seeds.removeIf(order::matchesSeed);
    metadata.onChange(SystemMetadata.Module.TRUNCATE, this::truncate);
    metadata.onChange(SystemMetadata.Module.EVICT, this::evict);
  }

  public ServerStartParameters startParameters() {
    return startParameters;
  }

  @Override
  public NodeId id() {
    return id;
  }

  public SystemMetadata metadata() {
    return metadata;
  }

  /** Applies a truncation. The key is {@code NAMESPACE} or {@code NAMESPACE|SET}. */
  private void truncate(String key, long mark) {
    String[] names = key.split("\\|", 2);
    nodeNamespace(names[0]).ifPresent(one -> one.truncate(names.length > 1 ? names[1] : "", mark));
  }

  private void evict(String namespace, long time) {
    nodeNamespace(namespace)
        .filter(_ -> setting(namespace, "nsup-period") > 0)
        .ifPresent(data -> data.evict(time));
  }

  /** Returns the expiration time up to which records were last evicted, in milliseconds, or 0. */
  public long evictionCutoff(String namespace) {
    return metadata.get(SystemMetadata.Module.EVICT, namespace).map(Long::parseLong).orElse(0L);
  }

  public RuntimeSettings settings() {
    return settings;
  }

  /** Returns how often a dynamic parameter has been set. */
  public long reconfigurations() {
    return reconfigurations;
  }

  void reconfigured() {
    reconfigurations++;
  }

  public long started() {
    return started;
  }

  public ClusterView clusterView() {
    return clusterView;
  }

  public PeerLog peers() {
    return peers;
  }

  /** Returns the seeds as {@code host:port}. */
  public List<String> seeds() {
    return seeds;
  }

  /** Returns the namespaces in configuration order. */
  public List<NodeNamespace> namespaces() {
    return namespaces;
  }

  public Optional<NodeNamespace> nodeNamespace(String namespace) {
    return namespaces.stream()
        .filter(nodeNamespace -> nodeNamespace.namespace().equals(namespace))
        .findFirst();
  }

  public String clusterName() {
    return settings.service().get("cluster-name").orElse("null");
  }

  @Override
  public boolean isRunning() {
    return !ended;
  }

  /** Returns whether the server is in a cluster of this size, and has no migration left. */
  public boolean isStableMemberOf(int size) {
    return isOpen()
        && !cutOff
        && clusterView.size() == size
        && clusterView.isMember()
        && clusterView.hasIntegrity()
        && clusterView.migrateAllowed()
        && namespaces.stream()
            .allMatch(data -> data.counters().remaining() + data.counters().signals() == 0);
  }

  /** Returns whether {@code migrate_partitions_remaining} is above 0. */
  public boolean hasMigrationsLeft() {
    return namespaces.stream().anyMatch(data -> data.counters().remaining() > 0);
  }

  /** Returns whether the server neither sends nor accepts partitions. */
  public boolean holdsMigrations() {
    return migrateThreads() == 0 && migrateMaxIncoming() == 0;
  }

  /** Returns whether the server is listening. */
  public boolean isOpen() {
    return open && !ended;
  }

  @Override
  public boolean stopsWrites(String namespace) {
    return stopWrites.contains(namespace);
  }

  /** Clock skew stops writes only in a namespace whose records expire. */
  @Override
  public boolean stopsWritesForClockSkew(String namespace) {
    return setting(namespace, "nsup-period") > 0 && clusterSkew().compareTo(MAX_CLOCK_SKEW) > 0;
  }

  /** Returns the difference between the earliest and the latest clock of the connected servers. */
  public Duration clusterSkew() {
    List<Duration> skews = sortedSkews();
    return skews.getLast().minus(skews.getFirst());
  }

  /**
   * Returns the servers whose clocks are more than twice the median deviation away from the median
   * clock, as in {@code skew_monitor.c}.
   */
  public List<NodeId> clockOutliers() {
    Duration middle = median(sortedSkews());
    Duration limit =
        median(sortedSkews().stream().map(one -> one.minus(middle).abs()).sorted().toList())
            .multipliedBy(2);
    return connectedServers().stream()
        .filter(one -> one.skew.minus(middle).abs().compareTo(limit) > 0)
        .map(Server::id)
        .toList();
  }

  private List<Duration> sortedSkews() {
    List<Duration> skews = connectedServers().stream().map(one -> one.skew).sorted().toList();
    return skews.isEmpty() ? List.of(skew) : skews;
  }

  private static Duration median(List<Duration> sorted) {
    Duration sum = sorted.get((sorted.size() - 1) / 2).plus(sorted.get(sorted.size() / 2));
    return Duration.ofMillis(sum.toMillis() / 2);
  }

  @Override
  public boolean isOutOfBlocks(String namespace) {
    return hasLargeRecords()
        && nodeNamespace(namespace)
            .filter(one -> StorageUsage.of(this, one).outOfBlocks())
            .isPresent();
  }

  /** Returns the storage that each record takes. */
  public long recordBytes() {
    return recordBytes;
  }

  void recordBytes(long bytes) {
    recordBytes = bytes;
  }

  /**
   * Returns whether records are larger than the default size. Records of the default size never
   * fill a namespace, so the simulation skips the regular checks for full storage.
   */
  boolean hasLargeRecords() {
    return recordBytes > StorageUsage.RECORD_BYTES;
  }

  /** Returns whether the records are large or many enough to fill a namespace. */
  public boolean mayRunOutOfBlocks() {
    return hasLargeRecords() || namespaces.stream().anyMatch(data -> data.bulk().records() > 0);
  }

  void stopWrites(List<String> now) {
    stopWrites = now;
  }

  @Override
  public long tick(long now) {
    return (now - started) / tickMillis();
  }

  @Override
  public long clock(long now) {
    return now + skew.toMillis();
  }

  /**
   * Sets how far this server's clock is ahead. This affects the last-update times of records, which
   * decide a conflict between two copies of equal generation.
   */
  public void skew(Duration ahead) {
    skew = ahead;
  }

  /** Returns the statistics interval. */
  public long tickMillis() {
    return 1_000 * Math.max(1, settings.service().number("ticker-interval"));
  }

  @Override
  public int migrateThreads() {
    return (int) settings.service().number("migrate-threads");
  }

  @Override
  public int migrateMaxIncoming() {
    return (int) settings.service().number("migrate-max-num-incoming");
  }

  @Override
  public long setting(String namespace, String parameter) {
    return settings.namespace(namespace).map(list -> list.number(parameter)).orElse(0L);
  }

  @Override
  public boolean latestWins(String namespace) {
    return settings
        .namespace(namespace)
        .flatMap(list -> list.get("conflict-resolution-policy"))
        .equals(Optional.of("last-update-time"));
  }

  @Override
  public void mapChanged() {
    clusterView.mapChanged();
  }

  long heartbeat(String parameter) {
    return settings.network().number("heartbeat." + parameter);
  }

  long fabricLatency() {
    return settings.network().number("fabric.latency-max-ms");
  }

  /** Returns the running servers that exchange heartbeats with this one, including itself. */
  public List<Server> connectedServers() {
    return heartbeatGroup().stream()
        .flatMap(group -> group.eligible().stream())
        .filter(other -> other == this || (other.isRunning() && !cutOff && !other.cutOff))
        .toList();
  }

  public int minClusterSize() {
    return (int) settings.service().number("min-cluster-size");
  }

  void open() {
    open = true;
  }

  void end() {
    ended = true;
  }

  Optional<HeartbeatGroup> heartbeatGroup() {
    return Optional.ofNullable(heartbeatGroup);
  }

  void heartbeatGroup(@Nullable HeartbeatGroup now) {
    heartbeatGroup = now;
  }

  /** Returns how often this server has become an orphan, which is a node without a cluster. */
  int orphanStates() {
    return orphanStates;
  }

  void orphaned() {
    orphanStates++;
    clusterView.orphaned();
  }

  /** Returns whether the node is isolated from its peers. */
  public boolean isCutOff() {
    return cutOff;
  }

  void cutOff(boolean now) {
    cutOff = now;
  }

  /**
   * Returns whether the nodes exchange heartbeats. They must have the same cluster name, and must
   * find each other through a seed or a shared discovery group.
   */
  boolean receivesHeartbeatsOf(Server other) {
    return !cutOff && !other.cutOff && clusterName().equals(other.clusterName()) && isPeerOf(other);
  }

  /** Returns whether one node is a seed of the other, or both are in the same discovery group. */
  public boolean isPeerOf(Server other) {
    boolean sameGroup =
        startParameters.discoveryGroup().isPresent()
            && startParameters.discoveryGroup().equals(other.startParameters.discoveryGroup());
    return sameGroup
        || seeds.stream().anyMatch(other.startParameters::matchesSeed)
        || other.seeds.stream().anyMatch(startParameters::matchesSeed);
  }

  @Override
  public String toString() {
    return id.toString();
  }

  @Override
  public boolean isStalled(long now) {
    return now < stalledUntil;
  }

  void stall(long until) {
    stalledUntil = until;
  }

  @Override
  public boolean losesLargePackets() {
    return losesLargePackets;
  }

  void loseLargePackets(boolean loses) {
    losesLargePackets = loses;
  }
}
