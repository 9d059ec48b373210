package io.acko.bootstrap.blackbox;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The part of a spec that the soak varies. Every record has at least two replicas.
 *
 * @param racks the number of racks, or 0 for no {@code rackConfig}
 */
record SoakSpec(Storage storage, String image, int protoFdMax, int size, int racks, int replicas) {
  private static final List<String> IMAGES =
      List.of(
          System.getProperty("e2e.soak-image", "aerospike:ce-8.1.1.1"),
          ClusterUnderTest.sample().<String>get("spec", "image"));
  private static final int MAX_SIZE = 5;
  private static final int MAX_RACKS = 3;

  enum Storage {
    MEMORY,
    KEEP,
    REFILL
  }

  enum Change {
    IMAGE,
    CONFIG,
    SIZE,
    RACKS,
    REPLICATION_FACTOR
  }

  /** Consecutive seeds have different storage. */
  static SoakSpec initial(long seed) {
    Storage storage = Storage.values()[Math.floorMod(seed, Storage.values().length)];
    return new SoakSpec(storage, IMAGES.getFirst(), 15_000, 3, 0, 2);
  }

  /** Returns a valid successor, which is equal to this spec if the change is not possible. */
  SoakSpec with(Change change, Random random) {
    return new SoakSpec(
        storage,
        change == Change.IMAGE ? IMAGES.get(1 - IMAGES.indexOf(image)) : image,
        change == Change.CONFIG ? protoFdMax + 1 : protoFdMax,
        change == Change.SIZE ? other(size, Math.max(replicas, racks), MAX_SIZE, random) : size,
        change == Change.RACKS ? other(racks, 0, Math.min(size, MAX_RACKS), random) : racks,
        change == Change.REPLICATION_FACTOR
            ? other(replicas, 2, Math.min(size, 3), random)
            : replicas);
  }

  private static int other(int current, int min, int max, Random random) {
    int[] others = IntStream.rangeClosed(min, max).filter(value -> value != current).toArray();
    return others.length == 0 ? current : others[random.nextInt(others.length)];
  }

  /**
   * Returns a merge patch. It omits cgroup-mem-tracking, which older images do not know.
   *
   * @param clusterName a unique name, so that a reused pod IP cannot join two clusters
   */
  String patch(String clusterName) {
    return """
        image: %s
        size: %d
        rackConfig: %s
        aerospikeConfig:
          service:
            cluster-name: %s
            proto-fd-max: %d
            cgroup-mem-tracking: null
            migrate-threads: 8
            migrate-max-num-incoming: 64
          namespaces:
            - {name: test, replication-factor: %d, nsup-period: 120, storage-engine: %s}
        %s
        """
        .formatted(
            image, size, rackConfig(), clusterName, protoFdMax, replicas, engine(), volumes());
  }

  /** The racks have no zones, so that one Kubernetes node is enough. */
  private String rackConfig() {
    return racks == 0
        ? "null"
        : IntStream.rangeClosed(1, racks)
            .mapToObj(id -> "{id: " + id + "}")
            .collect(Collectors.joining(", ", "{racks: [", "]}"));
  }

  private String engine() {
    return storage == Storage.MEMORY
        ? "{type: memory, data-size: 536870912}"
        : "{type: device, file: /opt/aerospike/data/test.dat, filesize: 268435456}";
  }

  private String volumes() {
    if (storage == Storage.MEMORY) {
      return "";
    }
    return """
        lifecycle: {onPlannedRestart: %s}
        storage:
          volumes:
            - {name: data, source: {persistentVolume: {size: 1Gi}}, aerospike: {path: /opt/aerospike/data}}
        """
        .formatted(storage == Storage.REFILL ? "Refill" : "Keep");
  }
}
