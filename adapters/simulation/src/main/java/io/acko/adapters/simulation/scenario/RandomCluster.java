package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.StorageUsage;
import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.decision.FaultScheduler;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;

/** Chooses the initial cluster of a random run, and how full it is. */
final class RandomCluster {
  /**
   * The percentage of runs for each cluster size, from 1 pod to 8 pods. Large clusters are rare,
   * because twice as many pods cost about four times as much to simulate.
   */
  private static final int[] SIZES = {8, 30, 42, 11, 3, 1, 1, 4};

  /** The percentage of runs for each replication factor, from 1 to 3. */
  private static final int[] REPLICATION_FACTORS = {10, 75, 15};

  /** Eight pods each have a Kubernetes node, even while some nodes are drained or lost. */
  private static final int MACHINES = 12;

  /** Edits of the racks can put all pods into one of the three zones. */
  private static final int MACHINES_WITH_ZONES = 26;

  private static final Duration SLOW_POLL_INTERVAL = Duration.ofSeconds(8);
  private static final Duration CREATION = Duration.ofMinutes(20);

  /** Longer than the interval between two reconciles of an idle cluster. */
  private static final Duration FILL_TIME = Duration.ofSeconds(70);

  /**
   * The storage usage at which a server evicts records. The simulation has few partitions, so some
   * Aerospike nodes get much more data than others. The value is low, so that even those nodes do
   * not reach stop-writes.
   */
  private static final int EVICT_USED_PERCENT = 12;

  /**
   * How many records with a TTL fill the cluster. With so many, the records that the client adds
   * later hardly change the usage.
   */
  private static final int EVICTABLE_RECORDS = 1_200;

  /**
   * The storage usage of a cluster that behaves as if it were half full. Such a cluster has the low
   * stop-writes limit {@link #LOW_LIMIT_PERCENT}, so that a run can make room by raising the limit.
   * The usage is reduced in the same proportion as the limit.
   */
  private static final int HALF_FULL_PERCENT = 15;

  private static final int LOW_LIMIT_PERCENT = 21;

  private final SimulationEnvironment env;

  /**
   * Records the random values that pass through it, so that a failing run can be replayed and
   * simplified. It normally returns the drawn value, and in a replay the value from the script. If
   * the script has none, the {@code fallback} applies, or false for a flag.
   */
  private final FaultScheduler scheduler;

  private final RandomStream random;
  private final SpecBuilder spec;
  private boolean hasLowLimit;

  RandomCluster(SimulationEnvironment env) {
    this.env = env;
    this.scheduler = env.faultScheduler();
    this.random = env.engine().seed().stream("cluster");
    this.spec = env.user().spec();
  }

  /** Returns a size from 1 to 8. */
  static int size(RandomStream random) {
    return 1 + weighted(random, SIZES);
  }

  /** Returns a replication factor from 1 to 3. */
  static int replicationFactor(RandomStream random) {
    return 1 + weighted(random, REPLICATION_FACTORS);
  }

  private static int weighted(RandomStream random, int[] percentages) {
    int index = 0;
    for (int rest = random.nextInt(100); rest >= percentages[index]; index++) {
      rest -= percentages[index];
    }
    return index;
  }

  /** Sets the user's spec. */
  RandomCluster choose() {
    spec.size(scheduler.number("cluster", "size", size(random), /* fallback= */ 3))
        .replicationFactor(
            scheduler.number(
                "cluster", "replication factor", replicationFactor(random), /* fallback= */ 2))
        .racks(
            scheduler.number(
                "cluster",
                "racks",
                random.happens(0.6) ? 0 : 1 + random.nextInt(3),
                /* fallback= */ 0))
        .pvcs(flag("pvcs", 0.5))
        .retainPvcs(flag("retained pvcs", 0.5))
        .refill(flag("refill", 0.3))
        .expiration(flag("expiration", 0.5))
        .dynamicConfig(flag("dynamic config", 0.3))
        .podManagement(flag("ordered", 0.3) ? "OrderedReady" : "Parallel");
    env.user().acceptLossOfOnlyReplica(true);
    // Most reconciles during a change are polls, so slow polls and fast termination make a run much
    // cheaper.
    if (flag("slow polls", 0.75)) {
      env.operator().setPollInterval(SLOW_POLL_INTERVAL);
    }
    if (flag("fast termination", 0.6)) {
      spec.gracePeriodSeconds(5);
    }
    choosePlacement();
    return this;
  }

  private void choosePlacement() {
    RandomStream places = env.engine().seed().stream("placement");
    boolean sharesMachines = scheduler.flag("cluster", "three machines", places.happens(0.2));
    boolean hasZones = scheduler.flag("cluster", "zones", spec.racks() > 1 && places.happens(0.3));
    if (hasZones) {
      spec.zones(true).size(spec.size() + spec.size() % 2);
    }
    if (sharesMachines) {
      spec.shareMachines();
      env.kubernetes().setNodeCount(3);
    } else {
      env.kubernetes().setNodeCount(hasZones ? MACHINES_WITH_ZONES : MACHINES);
    }
  }

  /**
   * Creates the cluster without faults and starts the client. Some runs fill the cluster to a
   * little below the threshold for record eviction.
   */
  void create(HistoryLoad load) {
    create(load, /* evictionProbability= */ 0.2);
  }

  /** Like {@link #create(HistoryLoad)}, with this probability of an eviction threshold. */
  void create(HistoryLoad load, double evictionProbability) {
    boolean evicts =
        flag("evicts", evictionProbability)
            && spec.replicationFactor() > 1
            && spec.size() > spec.replicationFactor();
    if (evicts) {
      spec.expiration(true)
          .storageEngine(JsonObject.build().put("evict-used-pct", EVICT_USED_PERCENT).build());
    }
    env.operator().start();
    env.user().applySpec();
    env.engine().runUntil(() -> env.user().isInPhase(ClusterPhase.COMPLETED), CREATION);
    chooseEarlierEviction();
    load.begin();
    if (evicts) {
      load.addEvictable(EVICTABLE_RECORDS);
      fillTo(
          scheduler.number("cluster", "used percent", 6 + random.nextInt(5), /* fallback= */ 10),
          load.client().acknowledged());
    }
  }

  /**
   * Like {@link #create(HistoryLoad)}, with three nodes that can restart only while migrations are
   * held (paused).
   */
  void createHalfFull(HistoryLoad load) {
    spec.size(3)
        .replicationFactor(2)
        .gracePeriodSeconds(10)
        .storageEngine(JsonObject.build().put("stop-writes-used-pct", LOW_LIMIT_PERCENT).build());
    hasLowLimit = true;
    if (flag("short holds", 0.5)) {
      spec.maxMigrationHold(Duration.ofMinutes(1));
    }
    create(load, /* evictionProbability= */ 0);
    load.addEvictable(EVICTABLE_RECORDS);
    fillTo(HALF_FULL_PERCENT, load.client().acknowledged());
  }

  /** Removes the limit of {@link #createHalfFull} from the next spec, so that any size has room. */
  void makeRoom() {
    if (hasLowLimit) {
      spec.storageEngine(JsonObject.EMPTY);
    }
  }

  /** Draws whether the run uses {@link #createHalfFull}. */
  boolean chooseHalfFull(double probability) {
    return scheduler.flag(
        "cluster", "half full", env.engine().seed().stream("half-full").happens(probability));
  }

  /**
   * In some runs, sets an eviction cutoff, as if the cluster had already evicted the records that
   * expire within a day.
   */
  private void chooseEarlierEviction() {
    boolean drawn = env.engine().seed().stream("earlier-eviction").happens(0.05);
    if (scheduler.flag("cluster", "has evicted", drawn)) {
      env.user().pods().stream()
          .findFirst()
          .ifPresent(
              pod -> env.aerospike().info(pod.key(), "eviction-reset:namespace=test;ttl=86400"));
    }
  }

  /**
   * Brings the average storage usage to {@code percent} by changing the size of the existing
   * records.
   */
  private void fillTo(int percent, long records) {
    Mesh mesh = env.aerospike().mesh();
    for (Server server : mesh.running()) {
      long capacity = spec.size() * StorageUsage.of(server, server.namespaces().getFirst()).total();
      mesh.setRecordBytes(
          capacity * percent / 100 / Math.max(1, records * spec.replicationFactor()));
    }
    if (scheduler.flag(
        "cluster", "fragmented", env.engine().seed().stream("blocks").happens(0.5))) {
      mesh.fragment();
    }
    env.engine().run(FILL_TIME);
  }

  private boolean flag(String name, double probability) {
    return scheduler.flag("cluster", name, random.happens(probability));
  }
}
