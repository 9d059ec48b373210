package io.acko.bootstrap.blackbox;

import io.acko.domain.aerospike.parameter.ServerVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The part of a spec that the soak varies. Every record has at least two replicas.
 *
 * @param racks the number of racks, or 0 for no {@code rackConfig}
 * @param configChanges the number of changes of the configuration; each raises two settings by one
 * @param dynamic the value of {@code enableDynamicConfigUpdate}
 */
record SoakSpec(
    Storage storage,
    String image,
    int size,
    int racks,
    int replicas,
    int configChanges,
    boolean dynamic) {
  private static final List<String> IMAGES =
      List.of(
          System.getProperty("e2e.soak-image", "docker.io/library/aerospike:ce-8.1.2.5"),
          ClusterUnderTest.sample().<String>get("spec", "image"));
  private static final int MAX_SIZE = 5;
  private static final int MAX_RACKS = 3;
  private static final int MIGRATE_THREADS = 8;
  private static final int MIGRATE_MAX_NUM_INCOMING = 64;

  enum Storage {
    MEMORY,
    /** PVCs without {@code onPlannedRestart}. */
    DEFAULT,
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
    return new SoakSpec(storage, IMAGES.getFirst(), 3, 0, 2, 0, /* dynamic= */ false);
  }

  /** Returns a valid successor, which keeps the old value if the change is not possible. */
  SoakSpec with(Change change, boolean dynamically, Random random) {
    return new SoakSpec(
        storage,
        change == Change.IMAGE ? IMAGES.get(1 - IMAGES.indexOf(image)) : image,
        change == Change.SIZE ? other(size, Math.max(replicas, racks), MAX_SIZE, random) : size,
        change == Change.RACKS ? other(racks, 0, Math.min(size, MAX_RACKS), random) : racks,
        change == Change.REPLICATION_FACTOR
            ? other(replicas, 2, Math.min(size, 3), random)
            : replicas,
        change == Change.CONFIG ? configChanges + 1 : configChanges,
        dynamically);
  }

  /** Returns the settings that {@link Change#CONFIG} changes, as a server reports them. */
  Map<String, String> changedSettings() {
    return Map.of(
        "proto-fd-max", String.valueOf(protoFdMax()), "nsup-period", String.valueOf(nsupPeriod()));
  }

  /** Returns what each server of a stable cluster must report. */
  Map<String, String> settings(String clusterName) {
    Map<String, String> settings = new HashMap<>(changedSettings());
    settings.put("cluster-name", clusterName);
    settings.put("migrate-threads", String.valueOf(MIGRATE_THREADS));
    settings.put("migrate-max-num-incoming", String.valueOf(MIGRATE_MAX_NUM_INCOMING));
    settings.put("replication-factor", String.valueOf(replicas));
    settings.put("effective_replication_factor", String.valueOf(replicas));
    return settings;
  }

  private int protoFdMax() {
    return 15_000 + configChanges;
  }

  private int nsupPeriod() {
    return 120 + configChanges;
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
        podSpec: {multiPodPerHost: true}
        enableDynamicConfigUpdate: %b
        aerospikeConfig:
          service:
            cluster-name: %s
            proto-fd-max: %d
            cgroup-mem-tracking: null
            migrate-threads: %d
            migrate-max-num-incoming: %d
          namespaces:
            - {name: test, replication-factor: %d, nsup-period: %d, storage-engine: %s}
        %s
        %s
        """
        .formatted(
            image,
            size,
            rackConfig(),
            dynamic,
            clusterName,
            protoFdMax(),
            MIGRATE_THREADS,
            MIGRATE_MAX_NUM_INCOMING,
            replicas,
            nsupPeriod(),
            engine(),
            lifecycle(),
            volumes());
  }

  /**
   * The racks have no zones, and the pods may share a node, so that one Kubernetes node is enough.
   * A change of the racks doubles the number of pods for a while.
   */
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
        storage:
          volumes:
            - {name: data, source: {persistentVolume: {size: 1Gi}}, aerospike: {path: /opt/aerospike/data}}
        """;
  }

  /** Every second change of the image is a downgrade, which a cluster on PVCs must allow. */
  private String lifecycle() {
    String onPlannedRestart =
        switch (storage) {
          case MEMORY, DEFAULT -> "null";
          case KEEP -> "Keep";
          case REFILL -> "Refill";
        };
    String olderMinor =
        ServerVersion.ofImage(IMAGES.getFirst()).minorVersion().map(ServerVersion::text).orElse("");
    return "lifecycle: {onPlannedRestart: %s, allowDowngradeTo: \"%s\"}"
        .formatted(onPlannedRestart, olderMinor);
  }
}
