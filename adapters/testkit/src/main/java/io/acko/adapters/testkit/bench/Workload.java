package io.acko.adapters.testkit.bench;

import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The generated inputs of the {@link CommandBenchmark}. The large workload has ten times the sets,
 * sidecars and volumes of the small one, and a rack for each of the eight pods that the server
 * allows.
 */
enum Workload {
  SMALL("small", 3, 1, 1),
  LARGE("large", 8, 8, 10);

  private static final int SETS_PER_UNIT = 10;

  private final String cluster;
  private final int pods;
  private final int racks;
  private final int units;

  Workload(String cluster, int pods, int racks, int units) {
    this.cluster = cluster;
    this.pods = pods;
    this.racks = racks;
    this.units = units;
  }

  /** Returns the name of the AerospikeCluster. */
  String cluster() {
    return cluster;
  }

  int pods() {
    return pods;
  }

  /** Returns the manifest before the edit. */
  String before() {
    return manifest(15_000);
  }

  /** Returns the manifest after an edit of the server's configuration, which restarts every pod. */
  String after() {
    return manifest(16_000);
  }

  private String manifest(int connections) {
    return """
    apiVersion: acko.io/v1alpha1
    kind: AerospikeCluster
    metadata:
      name: %s
    spec:
      size: %d
      image: aerospike:ce-8.1.1.1
      enableDynamicConfigUpdate: false
      rackConfig:
        racks: [%s]
      podSpec:
        sidecars: [%s]
      storage:
        volumes: [%s]
      aerospikeConfig:
        service: {proto-fd-max: %d}
        namespaces:
          - name: test
            replication-factor: 2
            storage-engine: {type: memory, data-size: 1073741824}
            sets: [%s]
    """
        .formatted(
            cluster,
            pods,
            each(racks, ", ", id -> "{id: " + id + "}"),
            each(units, ", ", Workload::sidecar),
            each(units, ", ", Workload::volume),
            connections,
            each(
                units * SETS_PER_UNIT, ", ", id -> "{name: s" + id + ", stop-writes-count: 1000}"));
  }

  /** Returns an {@code aerospike.conf} with the same sets. */
  String conf() {
    return """
    service {
      cluster-name %s
    }
    network {
      service {
        port 3000
      }
      heartbeat {
        mode mesh
        port 3002
      }
      fabric {
        port 3001
      }
    }
    namespace test {
      replication-factor 2
      storage-engine memory {
        data-size 1G
      }
    %s
    }
    """
        .formatted(
            cluster,
            each(
                units * SETS_PER_UNIT, "\n", id -> "set s" + id + " {\nstop-writes-count 1000\n}"));
  }

  private static String sidecar(int id) {
    String variables = each(5, ", ", number -> "{name: V" + number + ", value: v}");
    return "{name: c" + id + ", image: 'busybox:1', env: [" + variables + "]}";
  }

  private static String volume(int id) {
    return "{name: v" + id + ", source: {emptyDir: {}}, aerospike: {path: /mnt/v" + id + "}}";
  }

  private static String each(int count, String separator, IntFunction<String> item) {
    return IntStream.rangeClosed(1, count).mapToObj(item).collect(Collectors.joining(separator));
  }
}
