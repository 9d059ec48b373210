package io.acko.domain.policy;

import io.acko.domain.admission.ValidatedSpec;
import io.acko.domain.disruption.DisruptionStateTracker;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.Step;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.state.dynamicconfig.DynamicConfigPlan;
import io.acko.domain.state.topology.HibernationProgress;
import io.acko.domain.state.topology.OperationProgress;
import io.acko.domain.status.OperatorState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What a concern examines: the view, what is remembered, and the moment.
 *
 * @param ledger as this view carries it on
 * @param judged the validation result, computed once per reconcile; empty during deletion
 */
public record ReconcileContext(
    ObservedCluster observed,
    OperatorState ledger,
    Instant now,
    ReconcileDelays delays,
    ValidatedSpec judged) {

  /** A view with what follows from it. */
  public ReconcileContext(ObservedCluster observed, Instant now) {
    this(observed, now, ReconcileDelays.DEFAULT);
  }

  /** Like {@link #Situation(ObservedCluster, Instant)}, with the configured delays. */
  public ReconcileContext(ObservedCluster observed, Instant now, ReconcileDelays delays) {
    this(
        observed,
        OperationProgress.follow(DisruptionStateTracker.follow(observed, now), observed, now),
        now,
        delays,
        observed.resource().deleting()
            ? new ValidatedSpec(List.of())
            : ValidatedSpec.of(observed.resource()));
  }

  /** What running servers can be told of a changed configuration, if anything. */
  public Optional<DynamicConfigPlan> live() {
    return DynamicConfigPlan.of(observed);
  }

  public ClusterResource resource() {
    return observed.resource();
  }

  public ClusterSpec spec() {
    return resource().spec();
  }

  /** Whether all pods stop together or have, so that no server has to be asked. */
  public boolean isAsleep() {
    return HibernationProgress.hasBegun(observed);
  }

  public ObjectNames names() {
    return resource().names();
  }

  /**
   * The step that makes an object as wanted; none if it already is. A StatefulSet has to be in the
   * version that was seen: its manifest repeats the number of pods, and an old one would take pods
   * past the gate (ADR 0036).
   */
  public List<Step> apply(Manifest wanted) {
    Optional<ObservedObject> current = owned(wanted.ref());
    Optional<ResourceVersion> version =
        current
            .filter(_ -> wanted.ref().kind() == ObjectKind.STATEFUL_SET)
            .map(ObservedObject::version);
    return current.filter(wanted::isHeldBy).isPresent()
        ? List.of()
        : List.of(new Step.Apply(wanted, current.map(ObservedObject::uid), version));
  }

  /** An object of this name, if this very resource controls it. */
  public Optional<ObservedObject> owned(ObjectRef ref) {
    return observed
        .object(ref)
        .filter(object -> object.owner().equals(Optional.of(resource().uid())));
  }

  /** Whether anybody ever saw the servers as one cluster at rest. */
  public boolean hasEverComeTogether() {
    return ledger.disruption().lastStable().isPresent()
        || resource().status().appliedSpec().isPresent();
  }
}
