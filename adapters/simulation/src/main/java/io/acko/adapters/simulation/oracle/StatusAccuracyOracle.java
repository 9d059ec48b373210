package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServiceStatistic;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Headline;
import io.acko.domain.status.Member;
import io.acko.domain.status.Reason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks these rules for the status:
 *
 * <ul>
 *   <li>It reports Completed, Ready or Available only if the observed state supports that report.
 *   <li>It reports servers that reject writes or have stopped responding.
 *   <li>It never depends on a write that has not happened.
 *   <li>It never returns to an older generation.
 * </ul>
 *
 * <p>{@link ConvergenceOracle} checks that the status eventually becomes up to date.
 */
public final class StatusAccuracyOracle implements Oracle {
  private final ObjectStore store;
  private final OracleViolations violations;
  private final ReconcileObservations views;

  /** The version of the store when the current reconcile began. */
  private final Map<ClusterKey, Long> began = new TreeMap<>();

  /** The objects whose write was reported as done in the current reconcile. */
  private final Map<ClusterKey, List<ObjectKey>> claimed = new TreeMap<>();

  /** The responses of the Aerospike nodes in the current reconcile, by pod name. */
  private final Map<ClusterKey, Map<String, Reading<AerospikeNodeInfo>>> probed = new TreeMap<>();

  /** The version of each object after the operator's last write that really reached the store. */
  private final Map<ObjectKey, Long> written = new TreeMap<>();

  public StatusAccuracyOracle(
      ObjectStore store, ReconcileObservations views, OracleViolations violations) {
    this.store = store;
    this.views = views;
    this.violations = violations;
  }

  @Override
  public void onReconcileStart(ClusterKey key) {
    began.put(key, store.version());
    probed.remove(key);
    claimed.put(key, new ArrayList<>());
  }

  @Override
  public void changed(StoreChange change) {
    if (change.by() == StoreWriter.OPERATOR) {
      written.put(change.key(), change.after().version());
      if (change.isOf(Kinds.CLUSTER)
          && change.after().clusterStatus().observedGeneration()
              < change.before().clusterStatus().observedGeneration()) {
        violations.reportBlocking(this, "observedGeneration decreased");
      }
    }
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (response instanceof IoResponse.NodesRead(var nodes)) {
      probed.put(key, nodes);
    }
    if (!(response instanceof IoResponse.Executed(StepOutcome.Done _))) {
      return;
    }
    if (call instanceof IoRequest.Write(var _, var step)) {
      claimed
          .computeIfAbsent(key, _ -> new ArrayList<>())
          .add(ObjectKey.of(key.namespace(), step.target()));
    } else if (call instanceof IoRequest.UpdateStatus(var _, var _, var status)) {
      claimed.getOrDefault(key, List.of()).forEach(object -> requireWritten(key, object));
      views.view(key).ifPresent(view -> requireShown(status, view));
      if (views.view(key).filter(view -> !view.resource().deleting()).isPresent()) {
        requireStopWritesShown(status, probed.getOrDefault(key, Map.of()).values());
        // A write that only confirms the cached status reports nothing.
        views
            .view(key)
            .filter(view -> !status.equals(view.resource().status()))
            .ifPresent(
                view -> requireUnreachableShown(status, view, probed.getOrDefault(key, Map.of())));
      }
      if (status.phase().equals(Optional.of(ClusterPhase.COMPLETED))) {
        views.view(key).ifPresent(view -> evaluate(key, view));
      }
    }
  }

  /** Checks that the status reports nothing that contradicts the observed state. */
  private void requireShown(ClusterStatus status, ObservedCluster view) {
    // No workload changes a setting by hand.
    status
        .problem(Reason.CONFIG_DRIFT)
        .ifPresent(drift -> violations.reportNonBlocking(this, "false drift: " + drift.message()));
    if (status.observedGeneration() > view.resource().generation()) {
      violations.reportNonBlocking(
          this, "generation " + status.observedGeneration() + " was never observed");
    }
    // While deleting, the status reports only what the deletion waits for.
    if (view.resource().deleting() || view.resource().isHibernatedOrResuming()) {
      return;
    }
    long ready = view.pods().stream().filter(pod -> pod.ready() && !pod.terminating()).count();
    if (holds(status, ConditionType.AVAILABLE) && ready == 0) {
      violations.reportNonBlocking(this, "Available without a ready pod");
    }
    if (holds(status, ConditionType.READY) && ready < view.resource().spec().size()) {
      violations.reportNonBlocking(this, "Ready with only " + ready + " ready pods");
    }
  }

  /**
   * Checks the status when the server of a pod that had joined the cluster does not respond. If the
   * pod still belongs to the cluster, the Degraded condition must name it, and the status must
   * suggest an action.
   */
  private void requireUnreachableShown(
      ClusterStatus status, ObservedCluster view, Map<String, Reading<AerospikeNodeInfo>> nodes) {
    String shown = status.trueCondition(ConditionType.DEGRADED).map(Condition::message).orElse("");
    for (ObservedPod pod : view.pods()) {
      Member before = view.resource().status().members().get(pod.name());
      Reading<AerospikeNodeInfo> node = nodes.get(pod.name());
      if (before != null
          && before.pod().equals(pod.uid())
          && node instanceof Reading.Unknown
          && RackTopology.of(view).pods().contains(pod.name())
          && (!shown.contains(pod.name()) || Headline.of(status).advice().isEmpty())) {
        violations.reportNonBlocking(
            this, "not Degraded although " + pod.name() + " does not respond");
      }
    }
  }

  private void requireStopWritesShown(
      ClusterStatus status, Collection<Reading<AerospikeNodeInfo>> nodes) {
    List<AerospikeNodeInfo> known = nodes.stream().flatMap(node -> node.known().stream()).toList();
    boolean shown = holds(status, ConditionType.STOP_WRITES);
    if (known.stream().anyMatch(one -> rejectsWrites(one, 0))
        && (!shown || holds(status, ConditionType.READY))) {
      violations.reportNonBlocking(
          this, "Ready, or no StopWrites, although a namespace rejects writes");
    }
    if (shown
        && status.phase().equals(Optional.of(ClusterPhase.COMPLETED))
        && known.stream().noneMatch(one -> rejectsWrites(one, 1))) {
      violations.reportNonBlocking(this, "StopWrites although every namespace accepts writes");
    }
  }

  /**
   * Returns whether a namespace or a set on the node rejects writes. A server without free blocks
   * can still write to its open blocks, so a lack of blocks counts only after a write has failed.
   *
   * @param blocks the highest number of free blocks that counts as a lack of blocks
   */
  private static boolean rejectsWrites(AerospikeNodeInfo node, int blocks) {
    for (var entry : node.namespaces().known().orElseGet(TreeMap::new).entrySet()) {
      ObservedNamespace namespace = entry.getValue();
      boolean hasRejected =
          node.service().value(entry.getKey(), ServiceStatistic.WRITE_ERRORS).orElse(0L) > 0;
      if (namespace.stopWrites().is(true)
          || namespace.clockSkewStopWrites().is(true)
          || (hasRejected && namespace.storage().hasAtMostWritableBlocks(blocks))
          || !namespace.storage().fullSets().isEmpty()) {
        return true;
      }
    }
    return false;
  }

  private static boolean holds(ClusterStatus status, ConditionType type) {
    return status.condition(type).filter(one -> one.status() == Status.TRUE).isPresent();
  }

  private void requireWritten(ClusterKey key, ObjectKey object) {
    if (written.getOrDefault(object, -1L) <= began.getOrDefault(key, 0L)) {
      violations.reportBlocking(
          this, "the status depends on a write of " + object + " that has not happened");
    }
  }

  /**
   * Checks the phase Completed: the desired number of pods must be ready, up to date and in one
   * Aerospike cluster.
   */
  private void evaluate(ClusterKey key, ObservedCluster view) {
    long ready = view.pods().stream().filter(pod -> pod.ready() && !pod.terminating()).count();
    int desired = view.resource().spec().size();
    if (ready != desired) {
      violations.reportNonBlocking(
          this, "Completed with " + ready + " of " + desired + " pods ready");
    }
    if (!areOneCluster(probed.getOrDefault(key, Map.of()).values(), desired)) {
      violations.reportNonBlocking(
          this, "Completed although the Aerospike nodes do not form one cluster");
    }
    for (ObservedPod pod : view.pods()) {
      ObjectKey at = new ObjectKey(Kinds.POD, key.namespace(), pod.name());
      store
          .get(at)
          .filter(there -> there.resourceVersion().equals(pod.version()))
          .filter(there -> !isAsTemplate(there, view))
          .ifPresent(
              _ ->
                  violations.reportNonBlocking(
                      this, "Completed although " + at + " is out of date"));
    }
  }

  /**
   * Whether the pod has no unfinished resize, and has the labels and annotations of its template,
   * except those that restart no pod.
   */
  private static boolean isAsTemplate(StoredObject pod, ObservedCluster view) {
    return pod.pod().resize().isEmpty()
        && view.objects().values().stream()
            .filter(object -> object.ref().kind() == ObjectKind.STATEFUL_SET)
            .filter(set -> pod.owner().equals(Optional.of(set.uid())))
            .map(set -> set.body().map("spec").map("template").map("metadata"))
            .allMatch(
                desired ->
                    containsAll(pod.metadata().map("labels"), desired.map("labels"))
                        && containsAll(
                            pod.metadata().map("annotations"),
                            desired
                                .map("annotations")
                                .without(ObjectNames.BLOCKED_NODES)
                                .without(ObjectNames.TEMPLATE_HASH)
                                .without(ObjectNames.FIXED_HASH)));
  }

  private static boolean containsAll(JsonObject all, JsonObject some) {
    return some.entries().entrySet().stream()
        .allMatch(entry -> all.get(entry.getKey()).equals(Optional.of(entry.getValue())));
  }

  private static boolean areOneCluster(Collection<Reading<AerospikeNodeInfo>> servers, int size) {
    return servers.stream().allMatch(one -> one.flatMap(node -> node.membership().size()).is(size))
        && servers.stream()
                .map(one -> one.flatMap(node -> node.membership().key()))
                .distinct()
                .count()
            == 1;
  }
}
