package io.acko.domain.policy;

import io.acko.domain.admission.ValidatedSpec;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.api.Provisional;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.SafetyResult;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.tracking.DisruptionProgress;
import io.acko.domain.disruption.tracking.DisruptionStateTracker;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.StatefulSetMutations;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.state.dynamicconfig.DynamicConfigPlan;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.UnusedStorage;
import io.acko.domain.state.topology.HibernationProgress;
import io.acko.domain.state.topology.OperationProgress;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The input of a {@link ReconcilePolicy}.
 *
 * <p>A cluster can have three different specs at once. The current spec is the one in the resource.
 * The last valid spec, also called the accepted spec, is the newest one that passed all checks. The
 * applied spec is the last one that was rolled out completely.
 *
 * @param safety the observed cluster, the time and the operator state. That state is read from the
 *     status, and then updated with what was observed
 * @param cache the results of expensive computations
 * @param specUnverified true if the current spec has not been accepted, and the status has no
 *     earlier valid spec to use instead
 */
@Provisional(only = {"new", "observed", "now", "isStable"})
public record ReconcileContext(
    SafetyContext safety, ReconcileDelays delays, ComputationCache cache, boolean specUnverified) {

  /** Creates a context with the default delays. */
  public ReconcileContext(ObservedCluster observed, Instant now) {
    this(observed, now, ReconcileDelays.DEFAULT, new ComputationCache());
  }

  /** Creates a context and updates the stored operator state from the observation. */
  public ReconcileContext(
      ObservedCluster observed, Instant now, ReconcileDelays delays, ComputationCache cache) {
    this(factsOf(observed, now), delays, cache, /* specUnverified= */ false);
  }

  private static SafetyContext factsOf(ObservedCluster observed, Instant now) {
    SafetyContext tracked = DisruptionStateTracker.update(observed, now);
    return tracked.withOperatorState(
        OperationProgress.update(tracked.operatorState(), observed, now));
  }

  /**
   * Returns this context with the last valid spec. The policies that protect running pods use it
   * while the current spec cannot be applied.
   */
  public ReconcileContext withLastValidSpec() {
    return resource().status().lastValidSpec().isPresent()
        ? new ReconcileContext(observed().withLastValidSpec(), now(), delays, cache)
        : new ReconcileContext(safety, delays, cache, /* specUnverified= */ true);
  }

  /**
   * Returns the context with the spec from which a StatefulSet's pod template was built. That is
   * this context's spec, or the applied spec if a change has not reached the StatefulSet yet. The
   * result is empty if neither spec matches.
   */
  public Optional<ReconcileContext> withSpecOf(RackStatefulSet set) {
    return set.hasTemplateOf(resource())
        ? Optional.of(this)
        : withAppliedSpec().filter(applied -> set.hasTemplateOf(applied.resource()));
  }

  /** Returns the context with the last spec that was applied completely, if there is one. */
  public Optional<ReconcileContext> withAppliedSpec() {
    return safety
        .withAppliedSpec()
        .map(applied -> new ReconcileContext(applied, delays, cache, /* specUnverified= */ false));
  }

  /**
   * Validates the spec. A cluster that is being deleted has no findings.
   *
   * <p>A hibernated cluster resumes with the spec with which it stopped, and later edits wait until
   * it runs again. Those edits are validated during the hibernation, so that the user sees errors.
   * They are not validated during the resume, so that an invalid edit cannot block the resume.
   */
  public ValidatedSpec validation() {
    if (resource().deleting()) {
      return new ValidatedSpec(List.of());
    }
    ClusterResource validated = isHibernating() ? resource().asRequested() : resource();
    return cache
        .get(
            new Computation.Validation(
                validated.withoutObservedState(), UnusedStorage.racks(observed())))
        .allowingRevert(validated.spec(), observed());
  }

  /** Returns the replication factors that a node would start with from a ConfigMap. */
  public ReplicationFactors replicationFactorsIn(ObservedObject configMap) {
    return cache.get(new Computation.FactorsInFile(configMap.body().map("data")));
  }

  /** Returns the pending dynamic configuration change, if there is one. */
  public Optional<DynamicConfigPlan> dynamicConfigPlan() {
    return DynamicConfigPlan.of(observed());
  }

  public ObservedCluster observed() {
    return safety.observed();
  }

  public PersistedOperatorState operatorState() {
    return safety.operatorState();
  }

  /**
   * Returns the operator state in which the recorded disruption, such as a restart that has not
   * started yet, is cancelled. A reconcile stores this state if no policy requests the disruption
   * again.
   */
  public PersistedOperatorState withRecordedCancelled() {
    return operatorState()
        .withJournal(journal -> DisruptionProgress.cancelRecorded(journal, observed()));
  }

  public Instant now() {
    return safety.now();
  }

  public ClusterResource resource() {
    return observed().resource();
  }

  public ClusterSpec spec() {
    return resource().spec();
  }

  /** Returns the StatefulSets of the cluster. */
  public RackTopology topology() {
    return safety.topology();
  }

  /** Returns the PVCs of the cluster. */
  public ClusterPvcs pvcs() {
    return ClusterPvcs.of(observed());
  }

  /** Returns whether the cluster is known to be stable. */
  public boolean isStable() {
    return DisruptionGuard.checkStable(safety) instanceof SafetyResult.Safe;
  }

  /** Returns whether a disruption would pass all safety checks now. */
  public boolean isSafe(DisruptionRequest request) {
    return DisruptionGuard.check(safety, request) instanceof SafetyResult.Safe;
  }

  /**
   * Returns whether the cluster is hibernating or hibernated, so that no node needs to be queried.
   */
  public boolean isHibernating() {
    return HibernationProgress.hasStarted(observed());
  }

  public ObjectNames names() {
    return resource().names();
  }

  /**
   * Returns the step that applies a manifest, or none if the object already matches it. A
   * StatefulSet is applied only at its observed version: the manifest repeats the replica count,
   * and a stale count would remove pods without safety checks (ADR 0036).
   */
  public List<WriteStep> apply(Manifest desired) {
    Optional<ObservedObject> current = owned(desired.ref());
    Optional<ResourceVersion> version =
        current
            .filter(_ -> desired.ref().kind() == ObjectKind.STATEFUL_SET)
            .map(ObservedObject::version);
    return current
        .map(stored -> StatefulSetMutations.toApply(desired, stored))
        .orElse(Optional.of(desired))
        .<List<WriteStep>>map(
            one -> List.of(new WriteStep.Apply(one, current.map(ObservedObject::uid), version)))
        .orElse(List.of());
  }

  /**
   * Returns the step that gives a rack's ConfigMap other data, without applying the spec to it. The
   * step fails if the ConfigMap has changed since it was observed.
   */
  public WriteStep replaceData(ObservedObject configMap, int rack, JsonObject data) {
    Manifest manifest =
        Manifest.owned(
            resource(),
            configMap.ref(),
            names().rackLabels(rack),
            configMap.body().map("metadata").map("annotations").without(Manifest.DIGEST),
            JsonObject.of("data", data));
    return new WriteStep.Apply(
        manifest, Optional.of(configMap.uid()), Optional.of(configMap.version()));
  }

  /** Returns the step that deletes an object of this cluster, unless it is gone or terminating. */
  public List<WriteStep> delete(ObjectRef ref, String why) {
    return owned(ref).stream()
        .filter(object -> !object.terminating())
        .<WriteStep>map(object -> WriteStep.Delete.of(object, why))
        .toList();
  }

  /**
   * Returns the step that asks the selected pods to change their migration settings. Pods without
   * the migration agent, which carries out such requests, are skipped.
   */
  public List<WriteStep> request(
      MigrationRequest request, BiPredicate<String, AerospikeNodeInfo> selected) {
    List<AerospikeEndpoint> servers =
        observed().pods().stream()
            .filter(ObservedPod::hasMigrationAgent)
            .filter(
                pod ->
                    observed()
                        .node(pod.name())
                        .map(node -> selected.test(pod.name(), node))
                        .is(true))
            .flatMap(pod -> pod.node().stream())
            .toList();
    return servers.isEmpty()
        ? List.of()
        : List.of(
            new WriteStep.SendInfoCommands(names().self(), servers, List.of(request.command())));
  }

  /** Returns the object if this AerospikeCluster is its controller or may adopt it. */
  public Optional<ObservedObject> owned(ObjectRef ref) {
    return observed().object(ref).filter(object -> resource().manages(object));
  }

  /** Returns whether the cluster has ever been observed stable. */
  public boolean hasEverFormed() {
    return operatorState().disruption().lastStable().isPresent()
        || resource().status().appliedSpec().isPresent();
  }

  /** Returns whether the cluster has no pod, and is not known to have had members. */
  public boolean isBeforeFirstPod() {
    return observed().pods().isEmpty() && operatorState().disruption().lastStable().isEmpty();
  }
}
