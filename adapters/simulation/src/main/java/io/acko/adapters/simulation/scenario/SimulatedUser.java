package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStatus;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterPhase;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A user who edits the cluster and its objects, as with kubectl. */
public final class SimulatedUser {
  private static final String FORCE = "acko.io/force-reconcile";

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final ClusterKey key;
  private final SpecBuilder specBuilder;
  private final DataLossApprovals approvals;
  private boolean acceptsLossOfOnlyReplica;
  private boolean hadOneReplica;

  public SimulatedUser(
      SimulationEngine engine, ObjectStore store, ClusterKey key, SpecBuilder specBuilder) {
    this.engine = engine;
    this.store = store;
    this.key = key;
    this.specBuilder = specBuilder;
    approvals = new DataLossApprovals(engine, store, key);
    store.listen(approvals);
  }

  /** Returns the spec that the user is editing. Edits take effect with {@link #applySpec}. */
  public SpecBuilder spec() {
    return specBuilder;
  }

  /** Creates the cluster or updates it to the current spec. */
  public void applySpec() {
    engine.addTrace("user", "applies", key.toString());
    ObjectKey at = ObjectKey.of(key);
    if (store.get(at).isEmpty()) {
      JsonObject metadata =
          JsonObject.build().put("name", key.name()).put("namespace", key.namespace()).build();

      JsonObject whole =
          JsonObject.build()
              .put("apiVersion", ObjectKind.AEROSPIKE_CLUSTER.apiVersion())
              .put("kind", Kinds.CLUSTER)
              .put("metadata", metadata)
              .put("spec", specBuilder.build())
              .build();
      must(store.create(StoreWriter.USER, at, whole));
      // A single node with data in memory can be restarted only with consent to the data loss.
      approvals.allowEveryChange(specBuilder.size() == 1 ? List.of("test") : List.of());
    } else {
      edit(whole -> whole.with("spec", specBuilder.build()));
    }
    hadOneReplica |= specBuilder.hasOneReplica();
    if (acceptsLossOfOnlyReplica && hadOneReplica) {
      approvals.allowEveryChange(List.of("test", "more"));
    }
  }

  /**
   * Sets whether the user consents to a data loss whenever the operator requests consent. The user
   * begins to consent only after applying a spec that keeps a single copy of the records.
   */
  void acceptLossOfOnlyReplica(boolean accepts) {
    acceptsLossOfOnlyReplica = accepts;
  }

  /** Makes the user consent whenever a restart waits because deleted records would return. */
  void acceptReturnOfDeletes() {
    approvals.allowReturnOfDeletes();
  }

  /** Accepts data loss in these namespaces for the current change only. */
  public void allowDataLoss(List<String> namespaces) {
    approvals.allowCurrentChange(namespaces);
  }

  /** Sets the force-reconcile annotation. */
  public void force() {
    engine.addTrace("user", "forces", key.toString());
    annotate(FORCE, "true");
  }

  void annotate(String name, String value) {
    edit(
        whole -> {
          JsonObject metadata = whole.map("metadata");
          JsonObject annotations = metadata.map("annotations").with(name, JsonValue.of(value));
          return whole.with("metadata", metadata.with("annotations", annotations));
        });
  }

  public void deleteCluster() {
    engine.addTrace("user", "deletes", key.toString());
    store.delete(StoreWriter.USER, ObjectKey.of(key), WriteCondition.ANY);
  }

  /**
   * Deletes the cluster as {@code kubectl delete --cascade=orphan} does. The garbage collector's
   * finalizer stays until the owner references are removed.
   */
  public void deleteClusterOrphaningObjects() {
    Optional<Uid> owner = cluster().map(StoredObject::uid);
    editFinalizers(finalizers -> finalizers.add("orphan"));
    deleteCluster();
    store.everything().stream()
        .filter(object -> object.owner().equals(owner))
        .forEach(
            object ->
                store.edit(
                    StoreWriter.GARBAGE_COLLECTOR,
                    object.key(),
                    WriteCondition.ANY,
                    whole ->
                        whole.with("metadata", whole.map("metadata").without("ownerReferences"))));
    editFinalizers(finalizers -> finalizers.remove("orphan"));
  }

  private void editFinalizers(Consumer<Set<String>> change) {
    edit(
        whole -> {
          JsonObject metadata = whole.map("metadata");
          Set<String> finalizers = new TreeSet<>(metadata.list("finalizers").texts());
          change.accept(finalizers);
          return whole.with("metadata", metadata.with("finalizers", JsonArray.ofTexts(finalizers)));
        });
  }

  /** Removes the status, as a restore from a backup does. */
  public void wipeStatus() {
    engine.addTrace("user", "wipes the status of", key.toString());
    store.updateStatus(
        StoreWriter.USER, ObjectKey.of(key), WriteCondition.ANY, ObjectStatus.OfCluster.EMPTY);
  }

  public boolean isGone() {
    return store.get(ObjectKey.of(key)).isEmpty();
  }

  public Optional<StoredObject> cluster() {
    return store.get(ObjectKey.of(key));
  }

  /** Returns whether the cluster exists and its status has the phase. */
  boolean isInPhase(ClusterPhase phase) {
    return cluster().flatMap(one -> one.clusterStatus().phase()).equals(Optional.of(phase));
  }

  public void delete(String kind, String name) {
    engine.addTrace("user", "deletes", kind + "/" + name);
    store.delete(StoreWriter.USER, new ObjectKey(kind, key.namespace(), name), WriteCondition.ANY);
  }

  /** Corrupts the data of an operator-managed ConfigMap. */
  public void corrupt(String kind, String name) {
    engine.addTrace("user", "edits", kind + "/" + name);
    store.edit(
        StoreWriter.USER,
        new ObjectKey(kind, key.namespace(), name),
        WriteCondition.ANY,
        whole -> {
          JsonObject data = whole.map("data").with("aerospike.conf", JsonValue.of("meddled with"));
          JsonObject metadata = whole.map("metadata");
          JsonObject labels = metadata.map("labels").with("meddled", JsonValue.of("yes"));
          return whole.with("metadata", metadata.with("labels", labels)).with("data", data);
        });
  }

  public List<StoredObject> pods() {
    return store.list(Kinds.POD).stream()
        .filter(pod -> pod.key().name().startsWith(key.name() + "-") && !pod.isPreflightPod())
        .toList();
  }

  /** Deletes one outdated pod if all pods are ready. */
  public void restartOneStalePod() {
    List<StoredObject> pods = pods();
    if (!pods.stream().allMatch(pod -> pod.pod().ready())) {
      return;
    }
    pods.stream()
        .filter(this::isStale)
        .findFirst()
        .ifPresent(pod -> delete(Kinds.POD, pod.key().name()));
  }

  private boolean isStale(StoredObject pod) {
    return pod.owner()
        .flatMap(
            owner ->
                store.list(Kinds.STATEFUL_SET).stream()
                    .filter(set -> set.uid().equals(owner))
                    .findFirst())
        .flatMap(set -> set.body().text("status", "updateRevision"))
        .filter(revision -> !pod.label("controller-revision-hash").equals(Optional.of(revision)))
        .isPresent();
  }

  /** Changes the stored cluster, without validation. */
  public void edit(UnaryOperator<JsonObject> change) {
    store.edit(StoreWriter.USER, ObjectKey.of(key), WriteCondition.ANY, change);
  }

  private static void must(WriteResponse response) {
    if (!(response instanceof WriteResponse.Accepted)) {
      throw new IllegalStateException("the scenario's write was rejected: " + response);
    }
  }

  /** Returns whether the status records an unfinished disruption, such as the restart of a pod. */
  boolean seesDisruption() {
    return cluster()
        .flatMap(found -> found.clusterStatus().operatorState().journal().current())
        .isPresent();
  }
}
