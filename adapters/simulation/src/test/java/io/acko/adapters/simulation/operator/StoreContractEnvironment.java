package io.acko.adapters.simulation.operator;

import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.adapters.contracts.RecordedEvent;
import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStatus;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.PodState;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.ClusterEvent.Severity;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The simulated store as a fixture for the port contract tests. */
public final class StoreContractEnvironment implements ContractEnvironment {
  private final SimulationEngine engine = new SimulationEngine(new Seed(11));
  private final SimulatedKubernetes kubernetes = SimulatedKubernetes.withoutControllers(engine);
  private final ObjectStore store = kubernetes.store();

  {
    store.admit((_, key, next) -> oddKeyOfData(key, next));
  }

  private int clusters;
  private int touches;

  private static Optional<WriteResponse.Rejected> oddKeyOfData(ObjectKey key, JsonObject next) {
    return next.map("data").texts().keySet().stream()
        .filter(name -> !name.matches("[-._a-zA-Z0-9]+"))
        .map(
            name ->
                WriteResponse.Rejected.invalid(
                    "data[" + name + "]", "Invalid value: \"" + name + "\": not a valid key"))
        .findFirst();
  }

  ObjectStore store() {
    return store;
  }

  /** Returns operator ports with synced caches. */
  public OperatorProcess process() {
    OperatorProcess process =
        new OperatorProcess(
            engine,
            kubernetes,
            new SimulatedAerospike(engine, store),
            new SimulatedLease(),
            _ -> {});
    engine.run(Duration.ofSeconds(1));
    return process;
  }

  @Override
  public ClusterResource createCluster(Map<String, String> annotations, Set<String> finalizers) {
    return create(new ClusterKey(namespace(), "cluster-" + clusters++), annotations, finalizers);
  }

  private ClusterResource create(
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
    store.create(
        StoreWriter.USER,
        ObjectKey.of(key),
        JsonObject.build().put("metadata", metadata).put("spec", spec).build());
    return cluster(key).orElseThrow();
  }

  @Override
  public String namespace() {
    return "contract";
  }

  @Override
  public Optional<ClusterResource> cluster(ClusterKey key) {
    return store.get(ObjectKey.of(key)).map(CachedClusterObserver::resource);
  }

  @Override
  public void touch(ClusterKey key) {
    touch(ObjectKey.of(key));
  }

  @Override
  public ClusterResource recreate(ClusterKey key) {
    deleteCluster(key);
    return create(key, Map.of(), Set.of());
  }

  @Override
  public void writeStatus(ClusterKey key, ClusterStatus status) {
    store.updateStatus(
        StoreWriter.OPERATOR,
        ObjectKey.of(key),
        WriteCondition.ANY,
        new ObjectStatus.OfCluster(status));
  }

  @Override
  public void deleteCluster(ClusterKey key) {
    store.delete(StoreWriter.USER, ObjectKey.of(key), WriteCondition.ANY);
  }

  @Override
  public ObservedObject create(ClusterKey key, Manifest manifest) {
    store.create(StoreWriter.USER, ObjectKey.of(key.namespace(), manifest.ref()), manifest.body());
    return object(key, manifest.ref()).orElseThrow();
  }

  @Override
  public Optional<ObservedObject> object(ClusterKey key, ObjectRef ref) {
    return store
        .get(ObjectKey.of(key.namespace(), ref))
        .map(
            stored ->
                new ObservedObject(
                    ref,
                    stored.uid(),
                    stored.resourceVersion(),
                    stored.owner(),
                    stored.terminating(),
                    stored.body()));
  }

  @Override
  public void touch(ClusterKey key, ObjectRef ref) {
    touch(ObjectKey.of(key.namespace(), ref));
  }

  private void touch(ObjectKey key) {
    JsonValue value = JsonValue.of("touch " + touches++);
    store.edit(
        StoreWriter.USER,
        key,
        WriteCondition.ANY,
        whole -> {
          JsonObject metadata = whole.map("metadata");
          JsonObject annotations = metadata.map("annotations").with(TOUCHED, value);
          return whole.with("metadata", metadata.with("annotations", annotations));
        });
  }

  @Override
  public WritePrecondition createPod(
      ClusterKey key, String name, ObjectRef statefulSet, Uid owner) {
    ObjectKey at = new ObjectKey(Kinds.POD, key.namespace(), name);
    JsonObject reference =
        JsonObject.build()
            .put("kind", statefulSet.kind().kind())
            .put("name", statefulSet.name())
            .put("uid", owner.text())
            .put("controller", true)
            .build();
    JsonObject metadata =
        JsonObject.build()
            .put("name", name)
            .put("labels", JsonObject.ofTexts(new ObjectNames(key).rackLabels(0)))
            .put("ownerReferences", JsonArray.of(reference))
            .build();
    store.create(StoreWriter.USER, at, JsonObject.build().put("metadata", metadata).build());
    store.updateStatus(StoreWriter.KUBELET, at, WriteCondition.ANY, readyOn("host-a"));
    StoredObject pod = store.get(at).orElseThrow();
    return new WritePrecondition(pod.uid(), pod.resourceVersion());
  }

  @Override
  public boolean isPodPresent(ClusterKey key, String name) {
    return store
        .get(new ObjectKey(Kinds.POD, key.namespace(), name))
        .filter(pod -> !pod.terminating())
        .isPresent();
  }

  @Override
  public boolean isReadinessGateTrue(ClusterKey key, String pod) {
    return store
        .get(new ObjectKey(Kinds.POD, key.namespace(), pod))
        .filter(one -> one.pod().gateOpen())
        .isPresent();
  }

  @Override
  public String createReadyNode() {
    String name = "node-" + kubernetes.nodes().size();
    kubernetes.setNodes(Stream.concat(kubernetes.nodes().stream(), Stream.of(name)).toList());
    return name;
  }

  /** The simulator fails a node through one of its pods. */
  @Override
  public Instant markUnreachable(String node) {
    ObjectKey pod = new ObjectKey(Kinds.POD, namespace(), "on-" + node);
    store.create(StoreWriter.USER, pod, JsonObject.EMPTY);
    store.updateStatus(StoreWriter.KUBELET, pod, WriteCondition.ANY, readyOn(node));
    kubernetes.failNodeOf(pod, Duration.ofDays(1));
    engine.run(Duration.ofMinutes(1));
    return kubernetes.unreachableSince(node).orElseThrow();
  }

  private static PodState readyOn(String node) {
    return new PodState(node, "10.0.0.1", true, true, false, true, Optional.empty(), "");
  }

  @Override
  public void forbidEvictions(ClusterKey key) {
    JsonObject selector =
        JsonObject.build()
            .put("matchLabels", JsonObject.ofTexts(new ObjectNames(key).selector()))
            .build();
    JsonObject spec = JsonObject.build().put("maxUnavailable", 0).put("selector", selector).build();
    ObjectKey budget =
        new ObjectKey(
            ObjectKind.POD_DISRUPTION_BUDGET.kind(), key.namespace(), key.name() + "-never");
    WriteResponse response =
        store.create(StoreWriter.USER, budget, JsonObject.build().put("spec", spec).build());
    if (!(response instanceof WriteResponse.Accepted)) {
      throw new IllegalStateException(response.toString());
    }
  }

  @Override
  public List<RecordedEvent> events(ClusterKey key) {
    String uid = cluster(key).orElseThrow().uid().text();
    return store.list(Kinds.EVENT).stream()
        .map(StoredObject::written)
        .filter(event -> event.text("regarding").equals(Optional.of(uid)))
        .map(
            event ->
                new RecordedEvent(
                    event.text("type").equals(Optional.of("Warning"))
                        ? Severity.WARNING
                        : Severity.NORMAL,
                    event.text("reason").orElse(""),
                    event.text("message").orElse("")))
        .toList();
  }

  @Override
  public void letTimePass() {
    engine.run(Duration.ofMillis(100));
  }
}
