package io.acko.adapters.simulation.aerospike.server;

import io.acko.adapters.simulation.aerospike.data.BulkRecords;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.data.PartitionTable;
import io.acko.adapters.simulation.aerospike.data.SystemMetadata.Module;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Expires and evicts the records of one namespace on one server, once per {@code nsup-period}.
 *
 * <p>When a node reaches an eviction threshold, it chooses a cutoff time. All nodes of its cluster
 * then evict the records that expire by that time. The cutoff is system metadata, so a node that
 * joins later applies it too (server 8.1.2). Records without a TTL are never evicted.
 */
final class NamespaceSupervisor {
  /** How often a disabled supervisor looks for a dynamic change of its period. */
  private static final Duration DISABLED_PERIOD = Duration.ofMinutes(1);

  private final Mesh mesh;
  private final Server server;
  private final NodeNamespace data;

  NamespaceSupervisor(Mesh mesh, Server server, NodeNamespace data) {
    this.mesh = mesh;
    this.server = server;
    this.data = data;
  }

  void start() {
    schedule();
    buildHistograms();
  }

  /**
   * Builds the TTL histogram at the start and then once per {@code nsup-hist-period}, even while
   * the usage is above an eviction threshold.
   */
  private void buildHistograms() {
    Duration period = Duration.ofSeconds(setting("nsup-hist-period"));
    if (server.isRunning() && period.isPositive()) {
      data.buildTtlHistogram();
      mesh.after(period.toMillis(), this::buildHistograms);
    }
  }

  private void schedule() {
    Duration period = Duration.ofSeconds(setting("nsup-period"));
    mesh.after((period.isZero() ? DISABLED_PERIOD : period).toMillis(), this::run);
  }

  private void run() {
    if (!server.isRunning()) {
      return;
    }
    PartitionTable table = data.partitionTable();
    if (table != null && setting("nsup-period") > 0) {
      data.expire(mesh.time().now());
      if (isAtThreshold(table)) {
        evict();
      } else {
        data.countNonExpirable();
      }
    }
    schedule();
  }

  /**
   * Evicts records without waiting for the next cycle. This happens only if the supervisor is
   * enabled, a threshold is reached, and no {@link BulkRecords} have been evicted yet.
   */
  void startDueEviction() {
    PartitionTable table = data.partitionTable();
    if (table == null || setting("nsup-period") == 0 || mesh.bulk(data.namespace()).evicted() > 0) {
      return;
    }
    if (isAtThreshold(table)) {
      evict();
    }
  }

  private boolean isAtThreshold(PartitionTable table) {
    List<NodeNamespace> members =
        table.members().stream().filter(member -> member.node().isRunning()).toList();
    return hasReached("storage-engine.evict-used-pct", StorageUsage::usedShare, members)
        || hasReached("evict-indexes-memory-pct", StorageUsage::indexesPercent, members);
  }

  /**
   * Returns whether the usage has reached an eviction threshold.
   *
   * <p>If the node has {@link BulkRecords}, its own usage counts. Otherwise its own usage would
   * mislead, because the model's few partitions are spread far less evenly than the 4,096
   * partitions of a real cluster. The check then uses the mean usage of the nodes.
   */
  private boolean hasReached(
      String threshold, ToDoubleFunction<StorageUsage> percent, List<NodeNamespace> members) {
    if (setting(threshold) == 0) {
      return false;
    }
    if (data.bulk().records() > 0) {
      return percent.applyAsDouble(StorageUsage.of(server, data)) >= setting(threshold);
    }
    return members.stream()
            .map(member -> StorageUsage.of(server, member))
            .mapToDouble(percent)
            .average()
            .orElse(0)
        >= setting(threshold);
  }

  /**
   * Makes the cluster evict the records that expire first. If no record has a TTL, the statistics
   * are not updated either, as on server 8.1.2.
   */
  private void evict() {
    BulkRecords bulk = mesh.bulk(data.namespace());
    List<Long> times = data.expirationTimes();
    if (times.isEmpty() && !bulk.hasTtls()) {
      return;
    }
    long thousandths = setting("evict-tenths-pct");
    long last =
        bulk.hasTtls()
            ? bulk.cutoffFor(thousandths)
            : times.get(Math.clamp(times.size() * thousandths / 1_000, 0, times.size() - 1));
    mesh.setMetadata(server, Module.EVICT, data.namespace(), Optional.of(Long.toString(last)));
    mesh.notifyListeners(listener -> listener.evicted(server));
    data.countNonExpirable();
  }

  private long setting(String parameter) {
    return server.setting(data.namespace(), parameter);
  }
}
