package io.acko.bootstrap.endtoend;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A cluster as ACKO leaves it: the same names, labels, annotations, pod template and status,
 * written with create and update instead of server-side apply.
 *
 * @param racks the pod count by rack ID; {@code {0=n}} if the spec has no racks
 * @param extra additional spec lines
 */
record AckoCluster(String name, Map<Integer, Integer> racks, String extra, Set<Feature> traits) {
  static final String IMAGE = "aerospike:ce-8.1.1.1";
  static final String EXPORTER_IMAGE = "aerospike/aerospike-prometheus-exporter:1.16.1";
  private static final int HASH_BYTES = 8;
  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  /** Optional features of the cluster. */
  enum Feature {
    /** Data is on a PVC that is deleted with its pod. */
    PVC,
    /** Data is on a PVC that is retained. */
    RETAINED_PVC,
    /** Each pod has its own Service. */
    POD_SERVICES,
    /** Each pod has an exporter sidecar. */
    EXPORTER,
    /** Size, image and a setting come from a template. */
    TEMPLATE,
    /** The cluster was paused after it became ready. */
    PAUSED
  }

  AckoCluster {
    racks = new TreeMap<>(racks);
    traits = traits.isEmpty() ? EnumSet.noneOf(Feature.class) : EnumSet.copyOf(traits);
  }

  static AckoCluster of(String name, int size, Feature... traits) {
    return new AckoCluster(name, Map.of(0, size), "", Set.of(traits));
  }

  /** Returns a cluster with two racks. */
  static AckoCluster racked(String name, int first, int second, Feature... traits) {
    return new AckoCluster(
        name,
        Map.of(1, first, 2, second),
        """
        rackConfig:
          racks:
            - {id: 1}
            - {id: 2}
        """,
        Set.of(traits));
  }

  boolean has(Feature trait) {
    return traits.contains(trait);
  }

  boolean hasPvcs() {
    return has(Feature.PVC) || has(Feature.RETAINED_PVC);
  }

  /** Returns the user's manifest. Tests vary {@code protoFdMax} to cause a change. */
  String spec(int protoFdMax) {
    return """
    apiVersion: acko.io/v1alpha1
    kind: AerospikeCluster
    metadata:
      name: %s
    spec:
    %s
      aerospikeConfig:
        service: {cluster-name: %s, proto-fd-max: %d}
        network:
          service: {address: any, port: 3000}
          heartbeat: {mode: mesh, port: 3002}
          fabric: {address: any, port: 3001}
        namespaces:
          - name: test
            replication-factor: %d
            storage-engine: %s
        logging:
          - {name: console, context: any info}
    """
        .formatted(
            name,
            (extra + traitLines()).indent(2).stripTrailing(),
            name,
            protoFdMax,
            replicationFactor(),
            hasPvcs()
                ? "{type: device, file: /opt/aerospike/data/test.dat, filesize: 1073741824}"
                : "{type: memory, data-size: 1073741824}");
  }

  private String traitLines() {
    StringBuilder lines = new StringBuilder();
    lines.append(
        has(Feature.TEMPLATE)
            ? "templateRef: {name: " + template() + "}\n"
            : "size: " + size() + "\nimage: " + IMAGE + "\n");
    if (has(Feature.POD_SERVICES)) {
      lines.append("podService: {}\n");
    }
    if (has(Feature.EXPORTER)) {
      lines.append("monitoring: {enabled: true, port: 9145, exporterImage: '");
      lines.append(EXPORTER_IMAGE).append("'}\n");
    }
    if (has(Feature.PAUSED)) {
      lines.append("paused: true\n");
    }
    if (hasPvcs()) {
      lines.append(
          """
          storage:
            volumes:
              - name: data
                cascadeDelete: %s
                source:
                  persistentVolume: {size: 1Gi}
                aerospike: {path: /opt/aerospike/data}
          """
              .formatted(has(Feature.PVC)));
    }
    return lines.toString();
  }

  int size() {
    return racks.values().stream().mapToInt(Integer::intValue).sum();
  }

  int replicationFactor() {
    return Math.min(size(), 2);
  }

  String template() {
    return "peers-" + name;
  }

  List<String> pods() {
    return racks.entrySet().stream()
        .flatMap(
            rack ->
                IntStream.range(0, rack.getValue())
                    .mapToObj(number -> statefulSetName(rack.getKey()) + "-" + number))
        .toList();
  }

  String statefulSetName(int rack) {
    return name + "-" + rack;
  }

  /** Returns the lines that the template adds to {@code aerospike.conf}. */
  String extraConf() {
    return has(Feature.TEMPLATE) ? "\tmigrate-threads 2\n" : "";
  }

  /** Creates all objects without waiting for the pods. */
  void create(OperatorFixture rig, String space, int protoFdMax) {
    if (has(Feature.TEMPLATE)) {
      rig.client.resource(templateObject(rig)).create();
    }
    GenericKubernetesResource resource = resource(rig, protoFdMax);
    resource.getMetadata().setNamespace(space);
    resource.getMetadata().setFinalizers(List.of("acko.io/storage-finalizer"));
    String uid = rig.client.resource(resource).create().getMetadata().getUid();
    try (KubernetesClient ackoClient = ackoClient(rig)) {
      for (String text : new AckoManifests(this, space, uid).all(protoFdMax)) {
        HasMetadata object = rig.client.getKubernetesSerialization().unmarshal(text);
        ackoClient.resource(object).inNamespace(space).create();
      }
    }
  }

  /** Creates all objects, waits for the pods and writes the status. */
  void create(OperatorFixture rig, int protoFdMax) {
    create(rig, rig.namespace.name(), protoFdMax);
    finish(rig, rig.namespace.name());
  }

  /** Waits for the last write of a takeover, which needs servers that have run for a while. */
  void awaitConflictsByTime(OperatorFixture rig) {
    await("the agreement of the clocks of " + name)
        .atMost(OperatorFixture.TIMEOUT)
        .until(
            () -> {
              IdleAssertions.advance(rig, 1);
              return !rig.message(name, "SpecWarnings").contains("by-generation");
            });
  }

  /** Waits for the pods and writes ACKO's status. */
  void finish(OperatorFixture rig, String space) {
    awaitPods(rig, space);
    GenericKubernetesResource made = rig.clusters().inNamespace(space).withName(name).get();
    made.setAdditionalProperty("status", status(rig, space, made));
    rig.clusters().inNamespace(space).resource(made).updateStatus();
  }

  /**
   * Emulates ACKO being stopped after the first pod of a rolling restart, before it updates the
   * status.
   */
  void startRollingRestart(OperatorFixture rig, String space, int protoFdMax) {
    String uid = rig.clusters().inNamespace(space).withName(name).get().getMetadata().getUid();
    rig.applyText(spec(protoFdMax));
    try (KubernetesClient ackoClient = ackoClient(rig)) {
      for (String text : new AckoManifests(this, space, uid).racks(protoFdMax)) {
        HasMetadata object = rig.client.getKubernetesSerialization().unmarshal(text);
        ackoClient.resource(object).inNamespace(space).update();
      }
    }
    String first = pods().getLast();
    var pods = rig.client.pods().inNamespace(space);
    String old = pods.withName(first).get().getMetadata().getUid();
    pods.withName(first).delete();
    await("the first pod of ACKO's rolling restart")
        .atMost(OperatorFixture.TIMEOUT)
        .until(
            () ->
                Optional.ofNullable(pods.withName(first).get())
                    .filter(pod -> !pod.getMetadata().getUid().equals(old))
                    .filter(PodWatch::isReady)
                    .isPresent());
    GenericKubernetesResource reported = rig.clusters().inNamespace(space).withName(name).get();
    Map<String, Object> status = reported.get("status");
    status.put("phase", "RollingRestart");
    status.put("phaseReason", "Rolling restart in progress for rack 0");
    status.put("pendingRestartPods", pods().subList(0, size() - 1));
    rig.clusters().inNamespace(space).resource(reported).updateStatus();
  }

  GenericKubernetesResource resource(OperatorFixture rig, int protoFdMax) {
    return rig.client
        .getKubernetesSerialization()
        .unmarshal(spec(protoFdMax), GenericKubernetesResource.class);
  }

  GenericKubernetesResource templateObject(OperatorFixture rig) {
    String text =
        """
        apiVersion: acko.io/v1alpha1
        kind: AerospikeClusterTemplate
        metadata:
          name: %s
        spec:
          size: %d
          image: %s
          aerospikeConfig:
            service: {migrate-threads: 2}
        """
            .formatted(template(), size(), IMAGE);
    return rig.client.getKubernetesSerialization().unmarshal(text, GenericKubernetesResource.class);
  }

  /** The API server derives the field manager from the user agent, which is the binary's name. */
  private static KubernetesClient ackoClient(OperatorFixture rig) {
    return new KubernetesClientBuilder()
        .withConfig(
            new ConfigBuilder(rig.client.getConfiguration()).withUserAgent("manager/v0.1").build())
        .build();
  }

  private void awaitPods(OperatorFixture rig, String space) {
    await("ACKO's pods of " + name)
        .atMost(OperatorFixture.TIMEOUT)
        .until(
            () ->
                rig.client.pods().inNamespace(space).list().getItems().stream()
                        .filter(pod -> pods().contains(pod.getMetadata().getName()))
                        .filter(PodWatch::isReady)
                        .count()
                    == size());
  }

  /** Returns the hash of the configuration, including the template's values. */
  String configHash(int protoFdMax) {
    GenericKubernetesResource read =
        JSON.unmarshal(spec(protoFdMax), GenericKubernetesResource.class);
    Map<String, Object> config =
        new TreeMap<>(read.<Map<String, Object>>get("spec", "aerospikeConfig"));
    if (has(Feature.TEMPLATE)) {
      SortedMap<String, Object> service = new TreeMap<>();
      ((Map<?, ?>) config.get("service"))
          .forEach((key, value) -> service.put(key.toString(), value));
      service.put("migrate-threads", 2);
      config.put("service", service);
    }
    return hash(config);
  }

  /** Computes ACKO's configuration hash: a digest prefix of the JSON with sorted keys. */
  static String hash(Object value) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256")
              .digest(JSON.asJson(sorted(value)).getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(Arrays.copyOf(digest, HASH_BYTES));
    } catch (NoSuchAlgorithmException impossible) {
      throw new AssertionError(impossible);
    }
  }

  private static Object sorted(Object value) {
    return switch (value) {
      case Map<?, ?> map -> {
        SortedMap<String, Object> keys = new TreeMap<>();
        map.forEach((key, one) -> keys.put(String.valueOf(key), sorted(one)));
        yield keys;
      }
      case List<?> list -> list.stream().map(AckoCluster::sorted).toList();
      default -> value;
    };
  }

  /** Returns the status that ACKO writes after a successful reconcile. */
  private Map<String, Object> status(
      OperatorFixture rig, String space, GenericKubernetesResource made) {
    Map<String, Object> pods = new LinkedHashMap<>();
    for (var pod : rig.client.pods().inNamespace(space).list().getItems()) {
      if (!pods().contains(pod.getMetadata().getName())) {
        continue;
      }
      Map<String, String> notes = pod.getMetadata().getAnnotations();
      pods.put(
          pod.getMetadata().getName(),
          Map.of(
              "podIP",
              pod.getStatus().getPodIP(),
              "hostIP",
              pod.getStatus().getHostIP(),
              "image",
              IMAGE,
              "podPort",
              3000,
              "servicePort",
              3000,
              "isRunningAndReady",
              true,
              "configHash",
              notes.get("acko.io/config-hash"),
              "podSpecHash",
              notes.get("acko.io/podspec-hash")));
    }
    Map<String, Object> status = new LinkedHashMap<>();
    status.put("phase", has(Feature.PAUSED) ? "Paused" : "Completed");
    status.put(
        "phaseReason", has(Feature.PAUSED) ? "paused by user" : "Cluster is healthy and stable");
    status.put("size", size());
    status.put("health", size() + "/" + (has(Feature.TEMPLATE) ? 0 : size()));
    status.put("observedGeneration", made.getMetadata().getGeneration());
    status.put(
        "selector",
        "app.kubernetes.io/instance=" + name + ",app.kubernetes.io/name=aerospike-cluster");
    status.put("operatorVersion", "0.3.0");
    status.put("lastReconcileTime", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
    status.put("aerospikeConfig", made.get("spec", "aerospikeConfig"));
    status.put("appliedSpec", made.get("spec"));
    status.put("pods", pods);
    if (has(Feature.TEMPLATE)) {
      status.put("templateSnapshot", snapshot(rig));
    }
    return status;
  }

  private Map<String, Object> snapshot(OperatorFixture rig) {
    GenericKubernetesResource template = rig.client.resource(templateObject(rig)).get();
    return Map.of(
        "name",
        template(),
        "resourceVersion",
        template.getMetadata().getResourceVersion(),
        "snapshotTimestamp",
        Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
        "synced",
        true,
        "spec",
        template.get("spec"));
  }
}
