package io.acko.adapters.simulation.aerospike.server;

import io.acko.adapters.simulation.aerospike.data.MigrationRate;

/**
 * What kind of simulation it is.
 *
 * @param partitions 4,096 as in a real server, or fewer where many runs matter more
 */
public record MeshSettings(int partitions, ClusteringTimings tempo, MigrationRate pace) {
  /** Partitions of a real namespace. */
  public static final int REAL_PARTITIONS = 4096;

  private static final int FEW_PARTITIONS = 16;

  /** As measured. */
  public static MeshSettings measured() {
    return new MeshSettings(
        REAL_PARTITIONS, new ClusteringTimings(true), MigrationRate.measured(REAL_PARTITIONS));
  }

  /** As measured, with few partitions. */
  public static MeshSettings fast() {
    return new MeshSettings(
        FEW_PARTITIONS, new ClusteringTimings(true), MigrationRate.measured(FEW_PARTITIONS));
  }

  /** As with thousands of records: they move for longer than the gate's two looks are apart. */
  public static MeshSettings laden() {
    return new MeshSettings(
        FEW_PARTITIONS, new ClusteringTimings(true), new MigrationRate(2_500_000, 0));
  }

  /** As with many more: they move for minutes. */
  public static MeshSettings slow() {
    return new MeshSettings(
        FEW_PARTITIONS, new ClusteringTimings(true), new MigrationRate(10_000_000, 0));
  }

  /** Nothing takes time. */
  public static MeshSettings immediate() {
    return new MeshSettings(
        REAL_PARTITIONS, new ClusteringTimings(false), MigrationRate.immediate());
  }
}
