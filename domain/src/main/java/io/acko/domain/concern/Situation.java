package io.acko.domain.concern;

import io.acko.domain.admission.JudgedSpec;
import io.acko.domain.cluster.ClusterSpec;
import io.acko.domain.cluster.ObjectKind;
import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.cluster.ObjectRef;
import io.acko.domain.cluster.ResourceVersion;
import io.acko.domain.decision.Manifest;
import io.acko.domain.decision.Step;
import io.acko.domain.disruption.Bookkeeping;
import io.acko.domain.disruption.Delays;
import io.acko.domain.ledger.Ledger;
import io.acko.domain.live.LivePlan;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.operation.OperationProgress;
import io.acko.domain.sleep.Slumber;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What a concern examines: the view, what is remembered, and the moment.
 *
 * @param ledger as this view carries it on
 * @param judged the validation result, computed once per reconcile; empty during deletion
 */
public record Situation(
    ObservedCluster observed, Ledger ledger, Instant now, Delays delays, JudgedSpec judged) {

  /** A view with what follows from it. */
  public Situation(ObservedCluster observed, Instant now) {
    this(observed, now, Delays.DEFAULT);
  }

  /** Like {@link #Situation(ObservedCluster, Instant)}, with the configured delays. */
  public Situation(ObservedCluster observed, Instant now, Delays delays) {
    this(
        observed,
        OperationProgress.follow(Bookkeeping.follow(observed, now), observed, now),
        now,
        delays,
        observed.resource().deleting()
            ? new JudgedSpec(List.of())
            : JudgedSpec.of(observed.resource()));
  }

  /** What running servers can be told of a changed configuration, if anything. */
  public Optional<LivePlan> live() {
    return LivePlan.of(observed);
  }

  public ClusterResource resource() {
    return observed.resource();
  }

  public ClusterSpec spec() {
    return resource().spec();
  }

  /** Whether all pods stop together or have, so that no server has to be asked. */
  public boolean isAsleep() {
    return Slumber.hasBegun(observed);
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
