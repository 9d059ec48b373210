package io.acko.adapters.testkit.bench;

/** The cluster specs used by the benchmark. */
final class Specs {
  private Specs() {}

  /**
   * Returns an in-memory cluster with replication factor 2, or 1 for a single node.
   *
   * @param round the name of an image pull secret. Another name changes the pod spec, which
   *     restarts the pods
   */
  static String memory(String name, int size, String round) {
    return """
          apiVersion: acko.io/v1alpha1
          kind: AerospikeCluster
          metadata:
            name: %1$s
          spec:
            size: %2$d
            image: aerospike:ce-8.1.1.1
            podSpec:
              imagePullSecrets: [{name: "%3$s"}]
            aerospikeConfig:
              service: {cluster-name: %1$s}
              network:
                service: {address: any, port: 3000}
                heartbeat: {mode: mesh, port: 3002}
                fabric: {address: any, port: 3001}
              namespaces:
                - name: test
                  replication-factor: %4$d
                  storage-engine: {type: memory, data-size: 1073741824}
              logging:
                - {name: console, context: any info}
          """
        .formatted(name, size, round, Math.min(size, 2));
  }
}
