package io.acko.adapters.kubernetes;

import static org.awaitility.Awaitility.await;

import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.adapters.contracts.RecordedEvent;
import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.mapping.ClusterMapping;
import io.acko.adapters.crd.mapping.PodMapping;
import io.acko.adapters.crd.mapping.StatusMapping;
import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Accepted;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.kubernetes.read.ControllingOwner;
import io.acko.adapters.testkit.cluster.CrdStatus;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.ScratchNamespace;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterStatus;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;

/** Runs the port contracts against an API server, with a client separate from the operator's. */
public final class ApiContractEnvironment implements ContractEnvironment, AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** A controller that lost its watches can take this long to reconnect. */
  private static final Duration CONTROLLERS = Duration.ofSeconds(120);

  private static final String NODE = "contract-node";

  /** Applying the large CRD takes about a second, so it is done once per control plane. */
  private static final Set<ControlPlane> WITH_CRD = new HashSet<>();

  private final KubernetesClient client;
  private final RestClient api;
  private final ScratchNamespace namespace;
  private final AtomicInteger names = new AtomicInteger();
  private final List<String> nodes = new ArrayList<>();

  public ApiContractEnvironment(ControlPlane controlPlane) {
    this(installed(controlPlane));
  }

  /** The CRDs must already be installed. */
  public ApiContractEnvironment(KubernetesClient client) {
    this.client = client;
    api = new RestClient(client, TIMEOUT);
    namespace = ScratchNamespace.create(client, "contract");
  }

  private static synchronized KubernetesClient installed(ControlPlane controlPlane) {
    KubernetesClient client = controlPlane.newClient();
    if (WITH_CRD.contains(controlPlane)) {
      return client;
    }
    install(client, CustomResourceDefinitions.CLUSTERS);
    WITH_CRD.add(controlPlane);
    return client;
  }

  /** Installs more CRDs, unless they exist. */
  public void install(CustomResourceDefinitions... kinds) {
    Stream.of(kinds)
        .filter(kind -> !CrdStatus.isServed(client, kind.parsed()))
        .forEach(kind -> install(client, kind));
  }

  private static void install(KubernetesClient client, CustomResourceDefinitions kind) {
    CrdStatus.awaitServed(client, client.resource(kind.parsed()).serverSideApply());
  }

  public KubernetesClient client() {
    return client;
  }

  public RestClient api() {
    return api;
  }

  @Override
  public String namespace() {
    return namespace.name();
  }

  @Override
  public ClusterResource createCluster(Map<String, String> annotations, Set<String> finalizers) {
    return createCluster(
        new ClusterKey(namespace.name(), "c" + names.incrementAndGet()), annotations, finalizers);
  }

  private ClusterResource createCluster(
      ClusterKey key, Map<String, String> annotations, Set<String> finalizers) {
    JsonObject metadata =
        JsonObject.build()
            .put("name", key.name())
            .put("namespace", key.namespace())
            .put("annotations", JsonObject.ofTexts(annotations))
            .put("finalizers", JsonArray.ofTexts(finalizers))
            .build();
    JsonObject spec =
        JsonObject.build().put("size", 1).put("image", "aerospike:ce-8.1.2.0").build();
    post(
        key,
        ObjectKind.AEROSPIKE_CLUSTER,
        JsonObject.build()
            .put("apiVersion", ObjectKind.AEROSPIKE_CLUSTER.apiVersion())
            .put("kind", ObjectKind.AEROSPIKE_CLUSTER.kind())
            .put("metadata", metadata)
            .put("spec", spec)
            .build());
    return cluster(key).orElseThrow();
  }

  @Override
  public Optional<ClusterResource> cluster(ClusterKey key) {
    return find(key, new ObjectNames(key).self())
        .map(
            body ->
                client
                    .getKubernetesSerialization()
                    .unmarshal(JsonPrinter.print(body), GenericKubernetesResource.class))
        .map(ClusterMapping::read);
  }

  @Override
  public void touch(ClusterKey key) {
    touch(key, new ObjectNames(key).self());
  }

  @Override
  public void deleteCluster(ClusterKey key) {
    accepted(api.delete(ApiPath.of(key), JsonObject.EMPTY));
  }

  @Override
  public ClusterResource recreate(ClusterKey key) {
    deleteCluster(key);
    return createCluster(key, Map.of(), Set.of());
  }

  @Override
  public void writeStatus(ClusterKey key, ClusterStatus status) {
    patch(ApiPath.of(key).below("status"), "status", StatusMapping.write(status));
  }

  @Override
  public ObservedObject create(ClusterKey key, Manifest manifest) {
    post(key, manifest.ref().kind(), manifest.body());
    return object(key, manifest.ref()).orElseThrow();
  }

  @Override
  public Optional<ObservedObject> object(ClusterKey key, ObjectRef ref) {
    return find(key, ref)
        .map(
            body ->
                new ObservedObject(
                    ref,
                    new Uid(body.text("metadata", "uid").orElseThrow()),
                    new ResourceVersion(body.text("metadata", "resourceVersion").orElseThrow()),
                    ControllingOwner.uid(body),
                    body.at("metadata", "deletionTimestamp").isPresent(),
                    body));
  }

  @Override
  public void touch(ClusterKey key, ObjectRef ref) {
    JsonValue now = JsonValue.of(String.valueOf(System.nanoTime()));
    patch(
        ApiPath.of(key, ref),
        "metadata",
        JsonObject.EMPTY.with("annotations", JsonObject.EMPTY.with(TOUCHED, now)));
  }

  /** Lets the StatefulSet controller create the pod, and acts as the kubelet. */
  @Override
  public WritePrecondition createPod(
      ClusterKey key, String name, ObjectRef statefulSet, Uid owner) {
    createNode();
    int ordinal = Integer.parseInt(name.substring(name.lastIndexOf('-') + 1));
    int replicas =
        object(key, statefulSet)
            .flatMap(set -> set.body().at("spec", "replicas"))
            .flatMap(JsonValue::asInteger)
            .orElse(0);
    if (replicas <= ordinal) {
      patch(
          ApiPath.of(key, statefulSet),
          "spec",
          JsonObject.EMPTY.with("replicas", JsonValue.of(ordinal + 1)));
    }
    ObjectRef pod = new ObjectRef(ObjectKind.POD, name);
    await().atMost(CONTROLLERS).until(() -> object(key, pod).isPresent());
    JsonObject target =
        JsonObject.build().put("kind", "Node").put("apiVersion", "v1").put("name", NODE).build();
    accepted(
        api.create(
            ApiPath.of(key, pod).below("binding"),
            JsonObject.build()
                .put("apiVersion", "v1")
                .put("kind", "Binding")
                .put("metadata", JsonObject.build().put("name", name).build())
                .put("target", target)
                .build()));
    JsonObject ready = JsonObject.build().put("type", "Ready").put("status", "True").build();
    patch(
        ApiPath.of(key, pod).below("status"),
        "status",
        JsonObject.build().put("phase", "Running").put("conditions", JsonArray.of(ready)).build());
    ObservedObject now = object(key, pod).orElseThrow();
    Assertions.assertThat(now.owner()).contains(owner);
    return new WritePrecondition(now.uid(), now.version());
  }

  @Override
  public boolean isPodPresent(ClusterKey key, String name) {
    return object(key, new ObjectRef(ObjectKind.POD, name))
        .filter(pod -> !pod.terminating())
        .isPresent();
  }

  @Override
  public boolean isReadinessGateTrue(ClusterKey key, String pod) {
    return PodMapping.read(client.pods().inNamespace(key.namespace()).withName(pod).require())
        .readiness()
        .gateSatisfied();
  }

  /** The node is cordoned, so that it gets no pods of other tests. */
  @Override
  public String createReadyNode() {
    String name = namespace() + "-node-" + names.incrementAndGet();
    client
        .resource(
            new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withUnschedulable(true)
                .endSpec()
                .build())
        .create();
    nodes.add(name);
    setReady(name, "True");
    return name;
  }

  @Override
  public Instant markUnreachable(String node) {
    return setReady(node, "Unknown");
  }

  /** Sets a Kubernetes node's condition Ready and returns the time of the transition. */
  public Instant setReady(String node, String status) {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    JsonObject ready =
        JsonObject.build()
            .put("type", "Ready")
            .put("status", status)
            .put("lastTransitionTime", now.toString())
            .build();
    patch(
        ApiPath.clusterScoped("v1", "nodes", node).below("status"),
        "status",
        JsonObject.of("conditions", JsonArray.of(ready)));
    return now;
  }

  @Override
  public void forbidEvictions(ClusterKey key) {
    var budget =
        client
            .resource(
                new PodDisruptionBudgetBuilder()
                    .withNewMetadata()
                    .withName(key.name() + "-no-eviction")
                    .withNamespace(key.namespace())
                    .endMetadata()
                    .withNewSpec()
                    .withNewMaxUnavailable(0)
                    .withNewSelector()
                    .addToMatchLabels(new ObjectNames(key).selector())
                    .endSelector()
                    .endSpec()
                    .build())
            .create();
    await()
        .atMost(CONTROLLERS)
        .until(
            () -> {
              var now = client.resource(budget).get().getStatus();
              return now != null
                  && now.getCurrentHealthy() != null
                  && now.getCurrentHealthy() > 0
                  && now.getDisruptionsAllowed() == 0;
            });
  }

  @Override
  public List<RecordedEvent> events(ClusterKey key) {
    return client
        .v1()
        .events()
        .inNamespace(key.namespace())
        .withField("involvedObject.name", key.name())
        .list()
        .getItems()
        .stream()
        .map(
            event ->
                new RecordedEvent(
                    event.getType().equals("Normal")
                        ? ClusterEvent.Severity.NORMAL
                        : ClusterEvent.Severity.WARNING,
                    event.getReason(),
                    event.getMessage()))
        .toList();
  }

  @Override
  public void letTimePass() {
    try {
      Thread.sleep(100);
    } catch (InterruptedException interruption) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    client.apps().statefulSets().inNamespace(namespace()).delete();
    client.pods().inNamespace(namespace()).withGracePeriod(0).delete();
    nodes.forEach(node -> client.nodes().withName(node).delete());
    namespace.close();
    client.close();
  }

  /** Without a Node, its pods would be garbage collected. */
  void createNode() {
    client
        .resource(new NodeBuilder().withNewMetadata().withName(NODE).endMetadata().build())
        .serverSideApply();
  }

  private void post(ClusterKey key, ObjectKind kind, JsonObject body) {
    accepted(
        api.create(
            ApiPath.collection(key.namespace(), kind.apiVersion(), kind.plural())
                .with("fieldManager", "other-manager"),
            body));
  }

  private void patch(ApiPath path, String field, JsonObject change) {
    accepted(
        api.patch(
            path.with("fieldManager", "other-manager"),
            RestClient.ContentType.MERGE_PATCH,
            JsonObject.EMPTY.with(field, change)));
  }

  private Optional<JsonObject> find(ClusterKey key, ObjectRef ref) {
    return api.get(ApiPath.of(key, ref)) instanceof Accepted(JsonObject body)
        ? Optional.of(body)
        : Optional.empty();
  }

  private static void accepted(ApiResponse answer) {
    Assertions.assertThat(answer).isInstanceOf(Accepted.class);
  }
}
