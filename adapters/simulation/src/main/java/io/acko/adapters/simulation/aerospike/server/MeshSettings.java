package io.acko.adapters.simulation.aerospike.server;

import io.acko.adapters.simulation.aerospike.data.MigrationRate;
import java.time.Duration;

/**
 * The size and speed of the Aerospike simulation.
 *
 * @param partitions 4,096 like a real server, or fewer for speed
 */
public record MeshSettings(int partitions, ClusteringTimings timings, MigrationRate migrationRate) {
  /** The partition count of a real namespace. */
  public static final int REAL_PARTITIONS = 4096;

  private static final int FEW_PARTITIONS = 16;

  /** Returns the partition count of a real server, and the delays that were measured on one. */
  public static MeshSettings measured() {
    return new MeshSettings(
        REAL_PARTITIONS,
        new ClusteringTimings(/* measured= */ true),
        MigrationRate.measured(REAL_PARTITIONS));
  }

  /** Returns the measured delays with few partitions. */
  public static MeshSettings fast() {
    return new MeshSettings(
        FEW_PARTITIONS,
        new ClusteringTimings(/* measured= */ true),
        MigrationRate.measured(FEW_PARTITIONS));
  }

  /** Returns settings in which migrations outlast the operator's stability window. */
  public static MeshSettings loaded() {
    return new MeshSettings(
        FEW_PARTITIONS,
        new ClusteringTimings(/* measured= */ true),
        new MigrationRate(2_500_000, 0));
  }

  /** Returns settings in which migrations take minutes. */
  public static MeshSettings slow() {
    return new MeshSettings(
        FEW_PARTITIONS,
        new ClusteringTimings(/* measured= */ true),
        new MigrationRate(10_000_000, 0));
  }

  /** Returns settings in which one node needs this long to send all partitions. */
  public static MeshSettings migratingIn(Duration time) {
    return new MeshSettings(
        FEW_PARTITIONS,
        new ClusteringTimings(/* measured= */ true),
        new MigrationRate(time.toNanos() / 1_000 / FEW_PARTITIONS, 0));
  }

  /** Returns settings without delays. */
  public static MeshSettings immediate() {
    return new MeshSettings(
        REAL_PARTITIONS, new ClusteringTimings(/* measured= */ false), MigrationRate.immediate());
  }
}
