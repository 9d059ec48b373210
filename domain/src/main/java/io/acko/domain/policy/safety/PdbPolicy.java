package io.acko.domain.policy.safety;

import io.acko.domain.disruption.PdbMode;
import io.acko.domain.json.JsonValue;
import io.acko.domain.manifest.PdbManifest;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.TemplateResolution;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps the PodDisruptionBudget: open while the cluster is at rest, closed while it is not. */
public final class PdbPolicy implements ReconcilePolicy {
  private static final JsonValue NONE = JsonValue.of(0);
  private static final String MAX = "maxUnavailable";

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    // Without its template nobody knows yet what the cluster is to be.
    return situation.resource().template() instanceof TemplateResolution.Unavailable
        ? new PolicyResult.InSync()
        : budget(situation);
  }

  private static PolicyResult budget(ReconcileContext situation) {
    ObjectRef ref = situation.names().disruptionBudget();
    Optional<ObservedObject> budget = situation.owned(ref);
    return situation.spec().disruptionBudgetDisabled()
        ? PolicyResult.of(budget.stream().flatMap(PdbPolicy::withdrawn).toList())
        : kept(
            situation,
            situation.apply(
                isOpen(situation, budget)
                    ? open(situation.observed())
                    : closed(situation.observed())));
  }

  private static Stream<Step> withdrawn(ObservedObject budget) {
    return budget.terminating()
        ? Stream.empty()
        : Stream.of(
            new Step.Delete(
                budget.ref(),
                new WritePrecondition(budget.uid(), budget.version()),
                "spec.disablePDB"));
  }

  /** An announcement that is waiting for its second look outlives this write. */
  private static PolicyResult kept(ReconcileContext situation, List<Step> steps) {
    return steps.isEmpty() || situation.ledger().disruption().current().isEmpty()
        ? PolicyResult.of(steps)
        : new PolicyResult.Apply(steps, Optional.of(situation.ledger()), Optional.empty());
  }

  private static boolean isOpen(ReconcileContext situation, Optional<ObservedObject> budget) {
    return switch (PdbMode.of(
        situation.observed(), situation.ledger(), situation.now(), situation.delays())) {
      case ALLOWED -> true;
      case HELD -> false;
      case UNDECIDED -> budget.filter(PdbPolicy::isClosed).isEmpty();
    };
  }

  private static boolean isClosed(ObservedObject budget) {
    return budget.body().map("spec").get(MAX).equals(Optional.of(NONE));
  }

  /**
   * As the spec says, but never so many at once that all copies of a record could be among them.
   */
  private static Manifest open(ObservedCluster observed) {
    ClusterSpec spec = observed.resource().spec();
    int most = ReplicationFactors.of(spec).evictable();
    return PdbManifest.of(
        observed.resource(),
        spec.unavailablePods() > most ? JsonValue.of(most) : spec.maxUnavailable());
  }

  private static Manifest closed(ObservedCluster observed) {
    return PdbManifest.of(observed.resource(), NONE);
  }
}
