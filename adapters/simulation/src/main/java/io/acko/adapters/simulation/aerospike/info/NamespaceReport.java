package io.acko.adapters.simulation.aerospike.info;

import io.acko.adapters.simulation.aerospike.conf.KeyValues;
import io.acko.adapters.simulation.aerospike.data.MigrationCounters;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.data.PartitionTable;
import io.acko.adapters.simulation.aerospike.server.ClusterView;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.StorageUsage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The statistics of one namespace on one server. */
final class NamespaceReport {
  private static final List<String> SAMPLE = StatisticsTemplate.lines("namespace-statistics.txt");
  private static final Set<String> LIVE =
      Set.of(
          "ns_cluster_size",
          "effective_replication_factor",
          "unavailable_partitions",
          "stop_writes",
          "clock_skew_stop_writes",
          "current_time",
          "objects",
          "master_objects",
          "prole_objects",
          "non_replica_objects",
          "non_expirable_objects",
          "expired_objects",
          "evicted_objects",
          "smd_evict_void_time",
          "truncate_lut",
          "client_delete_success",
          "client_delete_timeout",
          "client_write_success",
          "client_write_error",
          "client_write_timeout",
          "index_used_bytes",
          "data_total_bytes",
          "data_used_bytes",
          "data_used_pct",
          "data_avail_pct",
          "migrate_tx_partitions_active",
          "migrate_rx_partitions_active",
          "migrate_tx_instances",
          "migrate_rx_instances",
          "migrate_tx_partitions_initial",
          "migrate_tx_partitions_remaining",
          "migrate_tx_partitions_lead_remaining",
          "migrate_rx_partitions_initial",
          "migrate_rx_partitions_remaining",
          "migrate_records_transmitted",
          "migrate_record_receives",
          "migrate_signals_remaining",
          "migrate_fresh_partitions");

  /** The start of 2010 in Unix seconds. Aerospike counts its times from then. */
  private static final long EPOCH = 1_262_304_000;

  private static final int REAL_PARTITIONS = 4096;

  private final Server server;
  private final NodeNamespace nodeNamespace;
  private final KeyValues settings;
  private final StatisticsTemplate template;
  private final List<String> freeBlockKeys;
  private final List<String> queueKeys;

  NamespaceReport(Server server, NodeNamespace nodeNamespace) {
    this.server = server;
    this.nodeNamespace = nodeNamespace;
    this.settings = server.settings().namespace(nodeNamespace.namespace()).orElseThrow();
    List<String> lines = new StorageStatistics(settings).in(SAMPLE);
    this.freeBlockKeys = StorageStatistics.keys(lines, ".free_wblocks");
    Set<String> liveKeys = new TreeSet<>(LIVE);
    liveKeys.addAll(freeBlockKeys);
    this.queueKeys = StorageStatistics.keys(lines, ".write_q");
    liveKeys.addAll(queueKeys);
    this.template = new StatisticsTemplate(lines, liveKeys);
  }

  /** Returns the statistics followed by the configuration. */
  String text(long now) {
    Live live = new Live(new TreeMap<>());
    cluster(live, now);
    objects(live);
    migrations(live);
    queueKeys.forEach(key -> live.set(key, nodeNamespace.counters().queue().blocks(now)));
    String budgeted =
        server.setting(nodeNamespace.namespace(), "indexes-memory-budget") > 0
            ? ";indexes_memory_used_pct="
                + StorageUsage.of(server, nodeNamespace).indexesPercent()
                + ";"
            : ";";
    return template.with(live.values(), budgeted, settings.toString());
  }

  /** The statistics that change at runtime. */
  private record Live(Map<String, String> values) {
    Live set(String key, long value) {
      values.put(key, Long.toString(value));
      return this;
    }
  }

  private void cluster(Live live, long now) {
    ClusterView clusterView = server.clusterView();
    live.values()
        .put(
            "clock_skew_stop_writes",
            Boolean.toString(server.stopsWritesForClockSkew(nodeNamespace.namespace())));
    PartitionTable table = nodeNamespace.partitionTable();
    live.set("ns_cluster_size", clusterView.namespaceSize(nodeNamespace.namespace()))
        .set("effective_replication_factor", table == null ? 0 : table.replicas())
        .set("unavailable_partitions", clusterView.isAbandoned() ? REAL_PARTITIONS : 0)
        .set("current_time", now / 1_000 - EPOCH)
        .values()
        .put("stop_writes", Boolean.toString(server.stopsWrites(nodeNamespace.namespace())));
  }

  private void objects(Live live) {
    NodeNamespace.Objects objects = nodeNamespace.objects();
    StorageUsage room = StorageUsage.of(server, nodeNamespace);
    live.set("objects", objects.all())
        .set("master_objects", objects.master())
        .set("prole_objects", objects.replica())
        .set("non_replica_objects", objects.other())
        .set("non_expirable_objects", nodeNamespace.nonExpirable())
        .set("expired_objects", nodeNamespace.expired())
        .set("evicted_objects", nodeNamespace.evicted())
        .set(
            "smd_evict_void_time",
            Math.max(0, server.evictionCutoff(nodeNamespace.namespace()) / 1_000 - EPOCH))
        .set("truncate_lut", nodeNamespace.truncationMark(""))
        .set("client_delete_success", nodeNamespace.deletes())
        .set("client_delete_timeout", nodeNamespace.deleteTimeouts())
        .set("client_write_success", nodeNamespace.writes())
        .set("client_write_error", nodeNamespace.writeErrors())
        .set("client_write_timeout", nodeNamespace.writeTimeouts())
        .set("index_used_bytes", (long) objects.all() * StorageUsage.INDEX_ENTRY_BYTES)
        .set("data_total_bytes", room.total())
        .set("data_used_bytes", room.used())
        .set("data_used_pct", room.usedShare())
        .set("data_avail_pct", room.available());
    freeBlockKeys.forEach(key -> live.set(key, room.freeBlocks()));
  }

  private void migrations(Live live) {
    boolean migrating = server.clusterView().migrateAllowed();
    MigrationCounters counters = nodeNamespace.counters();
    live.set("migrate_tx_partitions_active", migrating ? counters.sendActive() : 0)
        .set("migrate_rx_partitions_active", migrating ? counters.receiveActive() : 0)
        .set("migrate_tx_instances", migrating ? counters.sendActive() : 0)
        .set("migrate_rx_instances", migrating ? counters.receiveActive() : 0)
        .set("migrate_tx_partitions_initial", counters.sendInitial())
        .set("migrate_tx_partitions_remaining", migrating ? counters.sendRemaining() : 0)
        .set("migrate_tx_partitions_lead_remaining", migrating ? counters.sendLead() : 0)
        .set("migrate_rx_partitions_initial", counters.receiveInitial())
        .set("migrate_rx_partitions_remaining", migrating ? counters.receiveRemaining() : 0)
        .set("migrate_records_transmitted", counters.recordsSent())
        .set("migrate_record_receives", counters.recordsReceived())
        .set("migrate_signals_remaining", migrating ? counters.signals() : 0)
        .set("migrate_fresh_partitions", counters.fresh());
  }
}
