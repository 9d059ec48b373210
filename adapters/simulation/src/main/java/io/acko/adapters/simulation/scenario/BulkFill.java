package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.data.BulkRecords;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.StorageUsage;
import java.time.Duration;

/**
 * Fills a stable cluster with records that have a TTL. A server that starts from its disk needs two
 * minutes to load them.
 */
public final class BulkFill {
  private static final int RECORD_BYTES = 1024;

  private BulkFill() {}

  /** Fills each namespace to this percentage of its storage. */
  public static void to(SimulationEnvironment env, int percentFull) {
    to(env, percentFull, Duration.ofMinutes(2));
  }

  /** Fills each namespace with records that a starting server loads in this time instead. */
  public static void to(SimulationEnvironment env, int percentFull, Duration coldStart) {
    Server first = env.aerospike().mesh().running().getFirst();
    first.namespaces().forEach(data -> fill(env, data, percentFull, coldStart));
  }

  private static void fill(
      SimulationEnvironment env, NodeNamespace data, int percentFull, Duration coldStart) {
    Mesh mesh = env.aerospike().mesh();
    Server first = mesh.running().getFirst();
    long perNode = StorageUsage.of(first, data).total() * percentFull / 100 / RECORD_BYTES;
    long perPartition =
        perNode
            * mesh.running().size()
            / Math.min(mesh.running().size(), first.setting(data.namespace(), "replication-factor"))
            / BulkRecords.PARTITIONS;
    mesh.setRecordBytes(RECORD_BYTES);
    mesh.fill(
        data.namespace(),
        new BulkRecords(
            new BulkRecords.Profile(
                0, perPartition, 0, env.engine().now().plus(Duration.ofDays(7)), coldStart)));
  }
}
