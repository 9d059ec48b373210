package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.data.BulkRecords;
import io.acko.adapters.simulation.aerospike.data.Placement;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.StorageUsage;
import io.acko.adapters.simulation.aerospike.server.WriteBlocks;
import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.oracle.Sizing;
import io.acko.adapters.simulation.oracle.Sizing.Setting;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.json.JsonObject;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Chooses random capacity limits for a cluster, and fills the cluster without reaching them.
 *
 * <p>The {@code FaultScheduler} records the random values that pass through it, so that a failing
 * run can be replayed and simplified. If the replayed script lacks a choice, the {@code fallback}
 * applies, or false for a flag.
 */
final class ProductionCluster {
  private static final long STORAGE_BYTES = 4L << 30;
  private static final int STOP_WRITES_PERCENT = 70;
  private static final int AVAILABLE_PERCENT = 5;

  /**
   * The factor by which the storage is larger in runs with large records. Later changes can still
   * double the data file twice without exceeding the maximum of 2 TiB.
   */
  private static final int LARGE_SCALE = 128;

  /**
   * The lowest storage usage in runs with large records. With less data, a partition would have too
   * few records.
   */
  private static final int LEAST_LARGE_PERCENT = 25;

  private static final int DEFRAG_PERCENT = 50;

  /** The highest percentage of the blocks that is occupied at the start. It is below all limits. */
  private static final int OCCUPIED_PERCENT = 88;

  /**
   * Multiplies the size of the PVCs, so that the data files still fit after a change enlarges them.
   */
  private static final int PVC_FACTOR = 25;

  private static final Duration FIRST_EXPIRATION = Duration.ofDays(7);

  /** Some runs simulate an earlier eviction of the records that expire within this time. */
  private static final Duration EARLIER_CUTOFF = FIRST_EXPIRATION.plusDays(1);

  private final SimulationEnvironment env;
  private final RandomStream random;
  private final int fillPercent;

  /** The percentage of the records that have a TTL. */
  private final int ttlPercent;

  private final int recordBytes;
  private final boolean pvcs;
  private final boolean fragmented;
  private final boolean largeRecords;

  /** How long a server needs to load its records from disk. */
  private final Duration coldStart;

  ProductionCluster(SimulationEnvironment env) {
    this.env = env;
    random = env.engine().seed().stream("production");
    int drawnPercent = number("fill percent", between(5, STOP_WRITES_PERCENT - 2), 5);
    ttlPercent = number("ttl percent", sometimes(0.75, between(10, 100)), 100);
    int smallBytes = number("record bytes", between(256, 2048), 1024);
    RandomStream blocks = env.engine().seed().stream("blocks");
    fragmented = env.faultScheduler().flag("cluster", "fragmented", blocks.happens(0.5));
    pvcs = flag("pvcs", 0.6);
    largeRecords =
        env.faultScheduler().flag("cluster", "large records", blocks.happens(0.3)) && pvcs;
    int largeKibibytes = 1024 + blocks.nextInt(3072);
    recordBytes = largeRecords ? 1024 * number("record KiB", largeKibibytes, 3072) : smallBytes;
    fillPercent = Math.clamp(drawnPercent, largeRecords ? LEAST_LARGE_PERCENT : 0, mostPercent());
    coldStart =
        env.faultScheduler()
            .time(
                "cluster",
                "cold start",
                duration(env.engine().seed().stream("cold-start")),
                /* fallback= */ Duration.ofSeconds(40));
  }

  /** Draws the first spec, in which no limit is reached. */
  Sizing choose() {
    chooseMigrations();
    env.user()
        .spec()
        .pvcs(pvcs)
        .storageFactor(PVC_FACTOR * scale())
        .expiration(flag("expiration", 0.5));
    int indexPercent = number("index percent", sometimes(0.4, between(20, 95)), 0);
    int evictPercent = sometimes(0.4, between(fillPercent + 1, STOP_WRITES_PERCENT - 1));
    int evictIndexesPercent = sometimes(0.3, between(indexPercent + 2, 99));
    Sizing sizing =
        new Sizing(Map.of())
            .with(Setting.PODS, number("size", between(2, 4), 3))
            .with(Setting.REPLICAS, 2)
            .with(Setting.STORAGE_BYTES, STORAGE_BYTES * scale())
            .with(Setting.STOP_WRITES_PERCENT, STOP_WRITES_PERCENT)
            .with(Setting.AVAILABLE_PERCENT, AVAILABLE_PERCENT)
            .with(Setting.EVICT_PERCENT, number("evict percent", evictPercent, 0));
    if (indexPercent == 0) {
      return sizing;
    }
    return sizing
        .with(Setting.INDEX_BUDGET_BYTES, budgetUsedTo(indexPercent))
        .with(
            Setting.EVICT_INDEXES_PERCENT, number("evict indexes percent", evictIndexesPercent, 0));
  }

  private void chooseMigrations() {
    RandomStream choices = env.engine().seed().stream("migrations");
    SpecBuilder spec = env.user().spec();
    if (env.faultScheduler().flag("cluster", "forbids holds", choices.happens(0.25))) {
      spec.maxMigrationHold(Duration.ZERO);
    }
    List<String> speeds = List.of("Auto", "Fast", "Unchanged");
    spec.migrationSpeed(
        env.faultScheduler()
            .text(
                "cluster",
                "migration speed",
                speeds.get(choices.nextInt(speeds.size())),
                /* fallback= */ "Auto"));
    if (env.faultScheduler().flag("cluster", "own speed", choices.happens(0.15))) {
      spec.serviceParameter(MigrationRequest.THREADS, 2);
    }
  }

  /**
   * Returns an index budget that the fullest node initially uses to this percentage. For example,
   * 50 gives twice the size of the node's index.
   */
  long budgetUsedTo(int percent) {
    return recordsIn(fillPercent) * StorageUsage.INDEX_ENTRY_BYTES * 100 / percent;
  }

  /** Fills the stable cluster, and starts its client. */
  void fill(HistoryLoad load) {
    boolean hasEvicted = flag("earlier eviction", 0.2) && ttlPercent > 0;
    int deadPercent = number("dead percent", between(0, Math.min(fillPercent / 2, 20)), 0);

    if (hasEvicted) {
      env.aerospike()
          .info(
              env.user().pods().getFirst().key(),
              "eviction-reset:namespace=test;ttl=" + EARLIER_CUTOFF.toSeconds());
    }

    Mesh mesh = env.aerospike().mesh();
    SpecBuilder spec = env.user().spec();
    Placement placement = new Placement(mesh.running().stream().map(Server::id).toList());
    int partitions =
        Collections.max(placement.held(BulkRecords.PARTITIONS, spec.replicationFactor()).values());
    long live = recordsIn(fillPercent) / partitions;
    long expiring = Math.ceilDiv(live * ttlPercent, 100);
    // Dead records were evicted earlier, but are still on disk. All counts are per partition.
    long dead =
        hasEvicted && spec.hasPvcs()
            ? recordsIn(Math.min(deadPercent, mostPercent() - fillPercent)) / partitions
            : 0;
    mesh.setRecordBytes(recordBytes);
    mesh.fill(
        new BulkRecords(
            new BulkRecords.Profile(
                live - expiring,
                expiring,
                dead,
                env.engine().now().plus(FIRST_EXPIRATION),
                coldStart)));

    if (fragmented) {
      mesh.fragment();
    }
    // If no record has a TTL, the client must not add or delete records. The server statistics
    // prove that no record has a TTL only while the record count stays the same.
    if (ttlPercent == 0) {
      load.beginUpdates();
    } else {
      load.begin();
    }
  }

  boolean usesTtls() {
    return ttlPercent > 0;
  }

  /** Applies the spec with this sizing. */
  void apply(Sizing sizing) {
    SpecBuilder spec = env.user().spec();
    spec.size(sizing.pods())
        .replicationFactor(sizing.replicas())
        .storageEngine(
            JsonObject.build()
                .put(spec.hasPvcs() ? "filesize" : "data-size", sizing.get(Setting.STORAGE_BYTES))
                .put("stop-writes-used-pct", sizing.get(Setting.STOP_WRITES_PERCENT))
                .put("stop-writes-avail-pct", sizing.get(Setting.AVAILABLE_PERCENT))
                .put("evict-used-pct", sizing.get(Setting.EVICT_PERCENT))
                .build())
        .namespaceParameters(
            JsonObject.build()
                .put("indexes-memory-budget", sizing.get(Setting.INDEX_BUDGET_BYTES))
                .put("evict-indexes-memory-pct", sizing.get(Setting.EVICT_INDEXES_PERCENT))
                .build());
    env.user().applySpec();
  }

  /**
   * Draws a duration between two seconds and an hour. Most results are at most a minute, because
   * more virtual time takes longer to simulate.
   */
  static Duration duration(RandomStream random) {
    Duration longest = random.happens(0.05) ? Duration.ofHours(1) : Duration.ofMinutes(1);
    return random.between(Duration.ofSeconds(2), longest);
  }

  private int scale() {
    return largeRecords ? LARGE_SCALE : 1;
  }

  /**
   * Returns the highest storage usage, in percent, with which a run may start. Blocks are only
   * partly filled with records, so this usage already occupies {@link #OCCUPIED_PERCENT} of the
   * blocks.
   */
  private int mostPercent() {
    WriteBlocks blocks = new WriteBlocks(recordBytes, DEFRAG_PERCENT);
    double perRecord = fragmented ? blocks.perOverwrittenRecord() : blocks.perFreshRecord();
    return (int) Math.round(OCCUPIED_PERCENT * (recordBytes / perRecord));
  }

  private long recordsIn(int percent) {
    return STORAGE_BYTES * scale() * percent / 100 / recordBytes;
  }

  private int between(int least, int most) {
    return least + random.nextInt(most - least + 1);
  }

  private int sometimes(double probability, int value) {
    return random.happens(probability) ? value : 0;
  }

  private int number(String name, int drawn, int fallback) {
    return env.faultScheduler().number("cluster", name, drawn, fallback);
  }

  private boolean flag(String name, double probability) {
    return env.faultScheduler().flag("cluster", name, random.happens(probability));
  }
}
