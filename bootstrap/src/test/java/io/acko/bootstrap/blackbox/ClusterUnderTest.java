package io.acko.bootstrap.blackbox;

import static io.acko.bootstrap.blackbox.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.aerospike.client.AerospikeClient;
import com.aerospike.client.Info;
import io.acko.adapters.testkit.cluster.Clusters;
import io.acko.adapters.testkit.controlplane.ScratchNamespace;
import io.acko.bootstrap.CliRunner;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * One AerospikeCluster named {@code db}, as its user sees it. Specs are given as YAML merge patches
 * of {@code spec}.
 */
final class ClusterUnderTest implements AutoCloseable {
  private static final String NAME = "db";
  private static final Path SAMPLE = Path.of("samples", "memory-3.yaml");

  /** Lets several pods fit on a small single-node cluster. */
  private static final String SMALL =
      "podSpec: {aerospikeContainer: {resources: {requests: {cpu: 100m, memory: 256Mi}}}}";

  private static final String READ_ONLY_ROOT =
      "podSpec: {aerospikeContainer: {securityContext: {readOnlyRootFilesystem: true}}}";

  /** Images before 8.1.2, which do not have the sample's {@code cgroup-mem-tracking}. */
  private static final String BEFORE_CGROUP_TRACKING = ".*:(ce-)?8\\.(0|1\\.[01])\\b.*";

  private static final Pattern ACKNOWLEDGEMENT =
      Pattern.compile("(acko\\.io/acknowledge-deleted-records)=([^\\s,}]+)");

  private final Installation installation;
  private final KubernetesClient client;
  private final ScratchNamespace namespace;
  private Optional<Records> records = Optional.empty();
  private Optional<PodHistory> history = Optional.empty();

  ClusterUnderTest(Installation installation) {
    this.installation = installation;
    client = installation.client();
    namespace = ScratchNamespace.create(client, "acko-e2e");
  }

  /** Returns the sample {@code memory-3}: three nodes, in memory, with replication factor 2. */
  static GenericKubernetesResource sample() {
    GenericKubernetesResource cluster =
        Serialization.unmarshal(Installation.read(SAMPLE), GenericKubernetesResource.class);
    cluster.getMetadata().setName(NAME);
    mergeSpec(cluster, SMALL);
    mergeSpec(cluster, READ_ONLY_ROOT);
    // Many tests restart their pods by editing a dynamic setting.
    mergeSpec(cluster, "enableDynamicConfigUpdate: false");
    Optional.ofNullable(System.getProperty("e2e.server-image"))
        .ifPresent(image -> mergeSpec(cluster, "image: " + image));
    if (cluster.<String>get("spec", "image").matches(BEFORE_CGROUP_TRACKING)) {
      mergeSpec(cluster, "aerospikeConfig: {service: {cgroup-mem-tracking: null}}");
    }
    return cluster;
  }

  /** Creates the sample with this patch, waits for it, loads records and keeps writing. */
  void start(String patch) {
    create(patch);
    awaitCompleted();
    history = Optional.of(new PodHistory(databasePods()));
    records = Optional.of(new Records(this::readyIps));
  }

  /** Only creates the sample with this patch, under the restricted Pod Security Standard. */
  void create(String patch) {
    enforceRestrictedPodSecurity();
    GenericKubernetesResource cluster = sample();
    if (installation.connectsDirectly()) {
      mergeSpec(
          cluster,
          "networkPolicyConfig: {allowedClients: [{podSelector: {}}, {ipBlock: {cidr: 0.0.0.0/0}}]}");
    }
    mergeSpec(cluster, patch);
    Clusters.of(client).inNamespace(namespace()).resource(cluster).create();
  }

  /** Changes the spec without waiting. A null value removes a field. */
  void patch(String patch) {
    resource()
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            Serialization.asJson(Map.of("spec", yaml(patch))));
  }

  /** Waits until the status reports the current spec as applied and all pods are ready. */
  void awaitCompleted() {
    await("phase Completed")
        .untilAsserted(
            () -> {
              GenericKubernetesResource cluster = resource().require();
              assertThat(Clusters.isSettled(cluster))
                  .as("%s", cluster.<Object>get("status", "phaseReason"))
                  .isTrue();
              assertThat(readyIps()).hasSize(cluster.<Integer>get("spec", "size"));
            });
  }

  /** Waits until a condition has this status, and returns it. */
  Condition awaitCondition(String type, String status) {
    return await("condition " + type + "=" + status)
        .until(
            () -> condition(type),
            found -> found.map(Condition::getStatus).equals(Optional.of(status)))
        .orElseThrow();
  }

  Optional<Condition> condition(String type) {
    return Optional.ofNullable(this.<List<Object>>status("conditions")).orElse(List.of()).stream()
        .map(one -> client.getKubernetesSerialization().convertValue(one, Condition.class))
        .filter(condition -> condition.getType().equals(type))
        .findFirst();
  }

  /** Returns a top-level field of the status, or null. */
  <T> T status(String field) {
    return resource().require().get("status", field);
  }

  /** Returns the message of the problem {@code DeletedRecordsMayHaveReturned}, if it is open. */
  Optional<String> deletesReport() {
    return Optional.ofNullable(this.<List<Map<String, Object>>>status("problems")).stream()
        .flatMap(List::stream)
        .filter(problem -> "DeletedRecordsMayHaveReturned".equals(problem.get("reason")))
        .map(problem -> String.valueOf(problem.get("message")))
        .findFirst();
  }

  /** Sets the annotation that the open report names, and waits until the report has ended. */
  void acknowledgeDeletesReport() {
    MatchResult advice =
        ACKNOWLEDGEMENT
            .matcher(String.valueOf(this.<Object>status("problems")))
            .results()
            .findFirst()
            .orElseThrow();
    Map<String, String> annotations = Map.of(advice.group(1), advice.group(2));
    resource()
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            Serialization.asJson(Map.of("metadata", Map.of("annotations", annotations))));
    await("the end of the report").until(() -> deletesReport().isEmpty());
  }

  List<Event> events(String reason) {
    return client
        .v1()
        .events()
        .inNamespace(namespace())
        .withField("reason", reason)
        .list()
        .getItems();
  }

  /** Returns the response of every Aerospike node to an info command. */
  List<String> info(String command) {
    try (AerospikeClient aerospike = connect()) {
      return Arrays.stream(aerospike.getNodes())
          .map(node -> Info.request(aerospike.getInfoPolicyDefault(), node, command))
          .toList();
    }
  }

  /** Returns a new client, which the caller closes. */
  AerospikeClient connect() {
    return Records.connect(this::readyIps);
  }

  /** Runs a command of the CLI in this namespace. */
  CliRunner.Result acko(String words) {
    CliRunner.Result result =
        new CliRunner()
            .at(Instant::now)
            .with("ACKO_KUBECONFIG", installation.kubeconfig())
            .run((words + " -n " + namespace()).split(" "));
    System.out.printf("$ acko %s%n%s%s", words, result.out(), result.err());
    return result;
  }

  /** Makes this namespace admit only pods that pass the restricted Pod Security Standard. */
  void enforceRestrictedPodSecurity() {
    client
        .namespaces()
        .withName(namespace())
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"labels\":{\"pod-security.kubernetes.io/enforce\":\"restricted\"}}}");
  }

  /** Creates other objects in this namespace. */
  void createObjects(String yaml) {
    client.resourceList(yaml).inNamespace(namespace()).create();
  }

  /** Returns the client for a kind of {@code acko.io} in this namespace. */
  NonNamespaceOperation<
          GenericKubernetesResource,
          GenericKubernetesResourceList,
          Resource<GenericKubernetesResource>>
      resources(String kind) {
    return client.genericKubernetesResources("acko.io/v1alpha1", kind).inNamespace(namespace());
  }

  /** Deletes the cluster and waits until its pods are gone. */
  void delete() {
    resource().delete();
    await("deletion of the cluster")
        .until(() -> resource().get() == null && databasePods().list().getItems().isEmpty());
  }

  /** Deletes the Kubernetes namespace with all its objects, and creates it again. */
  void recreateNamespace() {
    Resource<Namespace> old = client.namespaces().withName(namespace());
    old.delete();
    await("deletion of the namespace").until(() -> old.get() == null);
    client
        .resource(
            new NamespaceBuilder().withNewMetadata().withName(namespace()).endMetadata().build())
        .create();
  }

  /** Asserts that the cluster accepts writes and has every record that it acknowledged. */
  void assertNoRecordLost() {
    records().awaitWrite();
    assertThat(records().lost()).as("lost records").isZero();
  }

  Records records() {
    return records.orElseThrow();
  }

  PodHistory history() {
    return history.orElseThrow();
  }

  PodResource pod(String name) {
    return client.pods().inNamespace(namespace()).withName(name);
  }

  Resource<GenericKubernetesResource> resource() {
    return Clusters.of(client).inNamespace(namespace()).withName(NAME);
  }

  KubernetesClient client() {
    return client;
  }

  String namespace() {
    return namespace.name();
  }

  /** Only a StatefulSet's pods have this label; the preflight pod does not. */
  FilterWatchListDeletable<Pod, PodList, PodResource> databasePods() {
    return client.pods().inNamespace(namespace()).withLabel("statefulset.kubernetes.io/pod-name");
  }

  List<String> readyIps() {
    return databasePods().list().getItems().stream()
        .filter(PodHistory::isReady)
        .map(pod -> pod.getStatus().getPodIP())
        .toList();
  }

  private static void mergeSpec(GenericKubernetesResource cluster, String patch) {
    cluster.getAdditionalProperties().merge("spec", yaml(patch), ClusterUnderTest::merged);
  }

  private static Object merged(Object target, Object patch) {
    if (!(target instanceof Map<?, ?> before && patch instanceof Map<?, ?> changes)) {
      return patch;
    }
    Map<Object, Object> result = new LinkedHashMap<>(before);
    changes.forEach((key, value) -> result.compute(key, (_, old) -> merged(old, value)));
    return result;
  }

  private static Map<?, ?> yaml(String text) {
    return Serialization.unmarshal(text, Map.class);
  }

  /** Waits for the pods to end, so that the next test has their resources. */
  @Override
  public void close() {
    records.ifPresent(Records::close);
    history.ifPresent(PodHistory::close);
    namespace.close();
    await("deletion of the pods").until(() -> databasePods().list().getItems().isEmpty());
  }
}
