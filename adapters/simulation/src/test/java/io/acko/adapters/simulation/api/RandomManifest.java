package io.acko.adapters.simulation.api;

import io.acko.adapters.simulation.engine.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Generates a valid manifest that shares no names, ports or storage with the seeds' clusters. */
final class RandomManifest {
  private enum Medium {
    MEMORY,
    FILE,
    TWO_FILES,
    RAW_DEVICE,
    MEMORY_WITH_FILE,
    EMPTY_DIR,
    COLD_START_EMPTY
  }

  private static final int MAX_DRAWS = 20;

  private final RandomStream random;
  private final int size;
  private final List<String> namespaces;
  private final List<String> volumes = new ArrayList<>();
  private final List<String> spec = new ArrayList<>();
  private final List<String> template = new ArrayList<>();
  private final String yaml;

  private RandomManifest(RandomStream random) {
    this.random = random;
    size = 1 + random.nextInt(random.happens(0.7) ? 4 : 8);
    namespaces = random.happens(0.8) ? List.of("balances", "web-sessions") : List.of("balances");
    boolean hasTemplate = random.happens(0.25);
    (hasTemplate ? template : spec)
        .addAll(List.of("size: " + size, "image: 'aerospike:ce-8.1.2.4'"));
    addServerConfig(hasTemplate);
    addRacks();
    addOptions();
    if (hasTemplate) {
      spec.add("templateRef: {name: base}");
    }
    yaml =
        (hasTemplate ? document("AerospikeClusterTemplate", "name: base", template) : "")
            + document(
                "AerospikeCluster",
                "namespace: payments, name: " + oneOf("ledger", "db-1", "x"),
                spec);
  }

  /** Draws again if the webhook rejects a combination, such as a refill with one replica. */
  static RandomManifest valid(RandomStream random) {
    return Stream.generate(() -> new RandomManifest(random))
        .limit(MAX_DRAWS)
        .filter(RandomManifest::isAdmitted)
        .findFirst()
        .orElseThrow();
  }

  private boolean isAdmitted() {
    ClusterManifest manifest = ClusterManifest.parse("manifest", yaml);
    try {
      manifest.admit(Optional.empty(), /* webhook= */ true);
      return true;
    } catch (IllegalArgumentException rejected) {
      return false;
    }
  }

  String yaml() {
    return yaml;
  }

  List<String> namespaces() {
    return namespaces;
  }

  private static String document(String kind, String metadata, List<String> fields) {
    return "---\napiVersion: acko.io/v1alpha1\nkind: %s\nmetadata: {%s}\nspec:\n  %s\n"
        .formatted(kind, metadata, String.join("\n  ", fields));
  }

  private void addServerConfig(boolean hasTemplate) {
    List<String> config = new ArrayList<>();
    config.add("namespaces: " + namespaces.stream().map(this::namespace).toList());
    sometimes(
        config,
        "network: {service: {port: 4000}, fabric: {port: 4001}, heartbeat: {mode: mesh, port: 4002}}");
    String service =
        "service: {%s}"
            .formatted(
                oneOf(
                    "migrate-threads: 2",
                    "cluster-name: other",
                    "min-cluster-size: " + (size / 2 + 1)));
    if (hasTemplate) {
      template.add("aerospikeConfig: {" + service + "}");
    } else {
      sometimes(config, service);
    }
    spec.add("aerospikeConfig: " + mapOf(config));
    sometimes(volumes, volume("logs", "persistentVolume: {size: 1Gi}", "/var/log/extra"));
    if (!volumes.isEmpty()) {
      List<String> storage = new ArrayList<>(List.of("volumes: " + volumes));
      sometimes(storage, "localStorageClasses: [gp3], deleteLocalStorageOnRestart: true");
      spec.add("storage: " + mapOf(storage));
    }
  }

  private String namespace(String name) {
    Medium medium =
        random.happens(0.2)
            ? Medium.MEMORY
            : Medium.values()[random.nextInt(Medium.values().length)];
    int factor = Math.min(size, random.happens(0.5) ? 2 : 1 + random.nextInt(4));
    String path = (medium == Medium.RAW_DEVICE ? "/dev/" : "/mnt/") + name;
    String claim =
        "persistentVolume: {storageClass: gp3, size: 10Gi, volumeMode: %s}"
            .formatted(medium == Medium.RAW_DEVICE ? "Block" : "Filesystem");
    if (medium != Medium.MEMORY) {
      volumes.add(volume(name, medium == Medium.EMPTY_DIR ? "emptyDir: {}" : claim, path));
    }
    String file = "filesize: 2G, file: " + path + "/a.dat";
    List<String> engine = new ArrayList<>();
    engine.add(
        switch (medium) {
          case MEMORY -> "type: memory, data-size: 2G";
          case FILE, EMPTY_DIR -> "type: device, " + file;
          case TWO_FILES ->
              "type: device, filesize: 2G, files: [%s/a.dat, %s/b.dat]".formatted(path, path);
          case RAW_DEVICE -> "type: device, device: " + path;
          case MEMORY_WITH_FILE -> "type: memory, " + file;
          case COLD_START_EMPTY -> "type: device, cold-start-empty: true, " + file;
        });
    sometimes(engine, "evict-used-pct: 60");
    return "{name: %s, replication-factor: %d, nsup-period: 120, storage-engine: %s}"
        .formatted(name, factor, mapOf(engine));
  }

  private static String volume(String name, String source, String path) {
    return "{name: %s, source: {%s}, aerospike: {path: %s}}".formatted(name, source, path);
  }

  private void addRacks() {
    if (size == 1 || random.happens(0.65)) {
      return;
    }
    List<String> racks = List.of("{id: 1}", "{id: 12, zone: zone-b}", "{id: 7}");
    List<String> config = new ArrayList<>();
    config.add("racks: " + racks.subList(0, Math.min(size, 2 + random.nextInt(2))));
    sometimes(config, "maxIgnorablePods: 1");
    spec.add("rackConfig: " + mapOf(config));
  }

  private void addOptions() {
    List<String> lifecycle = new ArrayList<>();
    if (size > 2 && random.happens(0.5)) {
      lifecycle.add("onPlannedRestart: Refill");
    }
    sometimes(lifecycle, "preflight: false");
    sometimes(lifecycle, "replaceLostPodsAfter: 1m");
    sometimes(lifecycle, "maxMigrationHold: " + oneOf("0s", "5m"));
    sometimes(lifecycle, "cacheNamespaces: [" + namespaces.getLast() + "]");
    spec.add("lifecycle: " + mapOf(lifecycle));
    spec.add("enableDynamicConfigUpdate: " + random.happens(0.5));
    sometimes(spec, "disablePDB: true");
    sometimes(spec, "maxUnavailable: " + (size > 2 ? 2 : 0));
    sometimes(spec, "rollingUpdateBatchSize: 2");
    sometimes(spec, "monitoring: {enabled: true}");
    sometimes(spec, "networkPolicyConfig: {enabled: true}");
    sometimes(
        spec,
        "circuitBreaker: {%s}"
            .formatted(
                oneOf(
                    "failureThreshold: 1",
                    "failureThreshold: 3",
                    "initialBackoff: 10s, maxBackoff: 30s")));
    sometimes(
        spec,
        "podSpec: {%s}"
            .formatted(
                oneOf(
                    "multiPodPerHost: true",
                    "hostNetwork: true",
                    "podManagementPolicy: OrderedReady")));
  }

  private void sometimes(List<String> fields, String field) {
    if (random.happens(0.15)) {
      fields.add(field);
    }
  }

  private String oneOf(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private static String mapOf(List<String> fields) {
    return "{" + String.join(", ", fields) + "}";
  }
}
