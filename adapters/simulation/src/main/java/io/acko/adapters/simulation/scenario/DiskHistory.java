package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.StorageUsage;
import io.acko.adapters.simulation.operator.OperatorListener;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.spec.ClusterKey;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks how full the data files of the namespace {@code test} have really been. That decides
 * whether the operator may wait because deleted records could return and reach {@code
 * evict-used-pct}, the threshold for record eviction.
 */
final class DiskHistory implements OperatorListener, MeshListener {
  private static final String NAMESPACE = "test";

  /** A forecast may exceed the true peak by this factor, for growth and uneven shares. */
  private static final double MARGIN = 1.1;

  private final Mesh mesh;

  /** The most bytes that live records have taken on one server, apart from migrations. */
  private long mostUsedBytes;

  /** The most bytes that the blocks of one server have taken, including the gaps in them. */
  private long mostOccupiedBytes;

  /** The size and the threshold of each server's data files at the last query. */
  private final List<Disk> disks = new ArrayList<>();

  private long largestRecordBytes;
  private boolean recordsShrank;

  private record Disk(long totalBytes, long thresholdPercent) {
    /** A threshold of 0 is disabled. */
    boolean reaches(long bytes, long percent) {
      return percent > 0 && bytes >= totalBytes * percent / 100;
    }
  }

  DiskHistory(Mesh mesh) {
    this.mesh = mesh;
  }

  /**
   * Returns whether a starting server may load enough deleted records to reach the present
   * threshold, as far as any statistic can tell. There are two cases:
   *
   * <ul>
   *   <li>Records once filled a disk to the threshold. The disk still holds those that were removed
   *       since.
   *   <li>The occupied blocks of a disk once reached the threshold, and the run has since made all
   *       records small. The servers then report the same figures as after a large truncation,
   *       which can have left records anywhere in those blocks.
   * </ul>
   *
   * @param desiredPercent the threshold in the spec, which the servers may not have yet
   */
  boolean mayReachThreshold(long desiredPercent) {
    long loadable = recordsShrank ? Math.round(MARGIN * mostOccupiedBytes) : mostUsedBytes;
    return disks.stream()
        .anyMatch(
            disk ->
                disk.reaches(loadable, disk.thresholdPercent())
                    || disk.reaches(loadable, desiredPercent));
  }

  /** Reads the servers whenever the operator does, so that no peak that it has seen is missed. */
  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (!(response instanceof IoResponse.NodesRead) || mesh.running().isEmpty()) {
      return;
    }
    disks.clear();
    for (Server server : mesh.running()) {
      server
          .nodeNamespace(NAMESPACE)
          .filter(_ -> isOnDisk(server))
          .ifPresent(data -> read(server, data));
    }
  }

  /** An eviction proves that the threshold was reached, even if only between two queries. */
  @Override
  public void evicted(Server server) {
    server
        .nodeNamespace(NAMESPACE)
        .filter(_ -> isOnDisk(server))
        .map(data -> StorageUsage.of(server, data).total() * thresholdPercent(server) / 100)
        .ifPresent(
            bytes -> {
              mostUsedBytes = Math.max(mostUsedBytes, bytes);
              mostOccupiedBytes = Math.max(mostOccupiedBytes, bytes);
            });
  }

  private void read(Server server, NodeNamespace data) {
    StorageUsage usage = StorageUsage.of(server, data);
    // A migrating server holds extra partitions, which it would not load after a restart.
    if (!server.hasMigrationsLeft()) {
      mostUsedBytes = Math.max(mostUsedBytes, usage.used());
    }
    mostOccupiedBytes =
        Math.max(mostOccupiedBytes, usage.total() * (100 - usage.available()) / 100);
    disks.add(new Disk(usage.total(), thresholdPercent(server)));
    largestRecordBytes = Math.max(largestRecordBytes, server.recordBytes());
    recordsShrank = server.recordBytes() < largestRecordBytes;
  }

  private static boolean isOnDisk(Server server) {
    return server.setting(NAMESPACE, "storage-engine.filesize") > 0;
  }

  private static long thresholdPercent(Server server) {
    return server.setting(NAMESPACE, "storage-engine.evict-used-pct");
  }
}
