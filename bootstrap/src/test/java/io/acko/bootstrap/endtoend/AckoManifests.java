package io.acko.bootstrap.endtoend;

import io.acko.bootstrap.endtoend.AckoCluster.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The manifests of the objects that ACKO creates for a cluster.
 *
 * @param space the namespace
 * @param uid the cluster's UID
 */
record AckoManifests(AckoCluster cluster, String space, String uid) {

  /** Returns all manifests, in creation order. */
  List<String> all(int protoFdMax) {
    List<String> objects = new ArrayList<>();
    objects.add(headless());
    if (cluster.has(Feature.POD_SERVICES)) {
      cluster.pods().forEach(pod -> objects.add(podService(pod)));
    }
    objects.addAll(racks(protoFdMax));
    objects.add(budget());
    if (cluster.has(Feature.EXPORTER)) {
      objects.add(metricsService());
    }
    return objects;
  }

  /** Returns the manifests that a configuration change updates. */
  List<String> racks(int protoFdMax) {
    List<String> objects = new ArrayList<>();
    cluster
        .racks()
        .forEach(
            (rack, replicas) -> {
              objects.add(configMap(rack, protoFdMax));
              objects.add(statefulSet(rack, replicas, cluster.configHash(protoFdMax)));
            });
    return objects;
  }

  private String metadata(String object, String labels) {
    return """
    metadata:
      name: %s
      labels:
        app.kubernetes.io/name: aerospike-cluster
        app.kubernetes.io/instance: %s
        app.kubernetes.io/managed-by: aerospike-ce-kubernetes-operator
        app.kubernetes.io/component: database
    %s  ownerReferences:
        - apiVersion: acko.io/v1alpha1
          kind: AerospikeCluster
          name: %s
          uid: %s
          controller: true
          blockOwnerDeletion: true
    """
        .formatted(object, cluster.name(), labels, cluster.name(), uid);
  }

  private String headless() {
    return """
    apiVersion: v1
    kind: Service
    %sspec:
      clusterIP: None
      publishNotReadyAddresses: true
      selector: {app.kubernetes.io/name: aerospike-cluster, app.kubernetes.io/instance: %s}
      ports:
        - {name: service, port: 3000, targetPort: 3000, protocol: TCP}
        - {name: fabric, port: 3001, targetPort: 3001, protocol: TCP}
        - {name: heartbeat, port: 3002, targetPort: 3002, protocol: TCP}
        - {name: info, port: 3003, targetPort: 3003, protocol: TCP}
    """
        .formatted(metadata(cluster.name(), ""), cluster.name());
  }

  private String podService(String pod) {
    return """
    apiVersion: v1
    kind: Service
    %sspec:
      type: ClusterIP
      selector: {statefulset.kubernetes.io/pod-name: %s}
      ports:
        - {name: service, port: 3000, targetPort: 3000, protocol: TCP}
    """
        .formatted(metadata(pod + "-pod", "    acko.io/pod-service: " + pod + "\n"), pod);
  }

  private String budget() {
    return """
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    %sspec:
      maxUnavailable: 1
      selector:
        matchLabels: {app.kubernetes.io/name: aerospike-cluster, app.kubernetes.io/instance: %s}
    """
        .formatted(metadata(cluster.name() + "-pdb", ""), cluster.name());
  }

  private String configMap(int rack, int protoFdMax) {
    return """
    apiVersion: v1
    kind: ConfigMap
    %sdata:
      aerospike-init.sh: |
        set -e
        cp /configmap/aerospike.conf /etc/aerospike/aerospike.conf
      aerospike.conf: |
    %s\
    """
        .formatted(
            metadata(cluster.statefulSetName(rack) + "-config", rackLabel(rack)),
            conf(protoFdMax).indent(4));
  }

  private static String rackLabel(int rack) {
    return "    acko.io/rack: \"" + rack + "\"\n";
  }

  private String conf(int protoFdMax) {
    String seeds =
        cluster.pods().stream()
            .map(
                pod ->
                    "\t\tmesh-seed-address-port %s.%s.%s.svc.cluster.local 3002"
                        .formatted(pod, cluster.name(), space))
            .collect(Collectors.joining("\n"));
    String storage =
        cluster.hasPvcs()
            ? "\tstorage-engine device {\n"
                + "\t\tfile /opt/aerospike/data/test.dat\n"
                + "\t\tfilesize 1073741824\n"
                + "\t}"
            : "\tstorage-engine memory {\n\t\tdata-size 1073741824\n\t}";
    return """
    logging {
    \tconsole {
    \t\tcontext any info
    \t}
    }
    namespace test {
    \treplication-factor %d
    %s
    }
    network {
    \tfabric {
    \t\taddress any
    \t\tport 3001
    \t}
    \theartbeat {
    \t\tmode mesh
    \t\tport 3002
    %s
    \t}
    \tservice {
    \t\taddress any
    \t\tport 3000
    \t}
    }
    service {
    \tcluster-name %s
    %s\tproto-fd-max %d
    }
    """
        .formatted(
            cluster.replicationFactor(),
            storage,
            seeds,
            cluster.name(),
            cluster.extraConf(),
            protoFdMax);
  }

  private String statefulSet(int rack, int replicas, String hash) {
    String mounts =
        cluster.hasPvcs() ? "            - {name: data, mountPath: /opt/aerospike/data}\n" : "";
    String claims =
        cluster.hasPvcs()
            ? """
            volumeClaimTemplates:
              - metadata:
                  name: data
                  labels:
                    app.kubernetes.io/name: aerospike-cluster
                    app.kubernetes.io/instance: %s
                    app.kubernetes.io/managed-by: aerospike-ce-kubernetes-operator
                spec:
                  accessModes: [ReadWriteOnce]
                  volumeMode: Filesystem
                  resources: {requests: {storage: 1Gi}}
            """
                .formatted(cluster.name())
                .indent(2)
            : "";
    return """
    apiVersion: apps/v1
    kind: StatefulSet
    %1$sspec:
      serviceName: %2$s
      replicas: %3$d
      podManagementPolicy: Parallel
      updateStrategy: {type: OnDelete}
      selector:
        matchLabels: {app.kubernetes.io/name: aerospike-cluster, app.kubernetes.io/instance: %2$s}
      template:
        metadata:
          labels:
            app.kubernetes.io/name: aerospike-cluster
            app.kubernetes.io/instance: %2$s
            app.kubernetes.io/managed-by: aerospike-ce-kubernetes-operator
            acko.io/rack: "%4$d"
          annotations:
            acko.io/config-hash: "%5$s"
            acko.io/podspec-hash: "%6$s"
        spec:
          terminationGracePeriodSeconds: 60
          initContainers:
            - name: aerospike-init
              image: %7$s
              command: [bash, /configmap/aerospike-init.sh]
              env:
                - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
                - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
                - {name: NODE_IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
              volumeMounts:
                - {name: aerospike-config-map, mountPath: /configmap, readOnly: true}
                - {name: aerospike-config, mountPath: /etc/aerospike}
          containers:
            - name: aerospike-server
              image: %7$s
              command: [/usr/bin/asd, --foreground]
              ports:
                - {name: service, containerPort: 3000}
                - {name: fabric, containerPort: 3001}
                - {name: heartbeat, containerPort: 3002}
                - {name: info, containerPort: 3003}
              lifecycle: {preStop: {exec: {command: [sleep, "15"]}}}
              readinessProbe:
                exec: {command: [sh, -c, "asinfo -h 127.0.0.1 -p 3000 -v statistics | grep -q cluster_size"]}
                initialDelaySeconds: 15
                periodSeconds: 10
                timeoutSeconds: 5
                failureThreshold: 3
              livenessProbe:
                exec: {command: [sh, -c, "asinfo -h 127.0.0.1 -p 3000 -v build"]}
                initialDelaySeconds: 30
                periodSeconds: 30
                timeoutSeconds: 5
                failureThreshold: 5
              volumeMounts:
    %8$s            - {name: aerospike-config, mountPath: /etc/aerospike}
    %11$s      volumes:
            - {name: aerospike-config-map, configMap: {name: %9$s}}
            - {name: aerospike-config, emptyDir: {}}
    %10$s\
    """
        .formatted(
            metadata(cluster.statefulSetName(rack), ""),
            cluster.name(),
            replicas,
            rack,
            hash,
            AckoCluster.hash(
                Map.of("image", AckoCluster.IMAGE, "rackID", rack, "preStopSleepSec", 15)),
            AckoCluster.IMAGE,
            mounts,
            cluster.statefulSetName(rack) + "-config",
            claims,
            cluster.has(Feature.EXPORTER) ? exporter() : "");
  }

  private String metricsService() {
    return """
    apiVersion: v1
    kind: Service
    %sspec:
      type: ClusterIP
      selector: {app.kubernetes.io/name: aerospike-cluster, app.kubernetes.io/instance: %s}
      ports:
        - {name: metrics, port: 9145, targetPort: 9145, protocol: TCP}
    """
        .formatted(metadata(cluster.name() + "-metrics", ""), cluster.name());
  }

  private static String exporter() {
    return """
    - name: aerospike-prometheus-exporter
      image: %s
      ports:
        - {name: metrics, containerPort: 9145}
      env:
        - {name: AS_HOST, value: localhost}
        - {name: AS_PORT, value: "3000"}
      readinessProbe:
        httpGet: {path: /metrics, port: 9145}
        initialDelaySeconds: 10
        periodSeconds: 10
        timeoutSeconds: 5
        failureThreshold: 3
      livenessProbe:
        httpGet: {path: /metrics, port: 9145}
        initialDelaySeconds: 30
        periodSeconds: 30
        timeoutSeconds: 5
        failureThreshold: 3
    """
        .formatted(AckoCluster.EXPORTER_IMAGE)
        .indent(8);
  }
}
