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
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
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
    Optional<ObservedObject> budget = situation.owned(situation.names().disruptionBudget());
    if (situation.spec().disruptionBudgetDisabled()) {
      return PolicyResult.of(
          Stream.concat(budget.stream(), rackPdbs(situation))
              .flatMap(pdb -> delete(pdb, "spec.disablePDB"))
              .toList());
    }
    List<Step> steps =
        situation.apply(
            isOpen(situation, budget) ? open(situation.observed()) : closed(situation.observed()));
    // The pods must never be without a PDB, so ACKO's are deleted only once ours is observed.
    if (steps.isEmpty() && budget.filter(pdb -> !pdb.terminating()).isPresent()) {
      steps =
          rackPdbs(situation)
              .flatMap(pdb -> delete(pdb, "replaced by the cluster-wide PDB"))
              .toList();
    }
    return kept(situation, steps);
  }

  /** ACKO's per-rack PDBs. Kubernetes does not evict a pod that two PDBs select. */
  private static Stream<ObservedObject> rackPdbs(ReconcileContext situation) {
    String pattern = Pattern.quote(situation.names().cluster().name()) + "-[0-9]+-pdb";
    return situation.observed().objects().keySet().stream()
        .filter(ref -> ref.kind() == ObjectKind.POD_DISRUPTION_BUDGET)
        .filter(ref -> ref.name().matches(pattern))
        .flatMap(ref -> situation.owned(ref).stream());
  }

  private static Stream<Step> delete(ObservedObject budget, String reason) {
    return budget.terminating()
        ? Stream.empty()
        : Stream.of(
            new Step.Delete(
                budget.ref(), new WritePrecondition(budget.uid(), budget.version()), reason));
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
    // A higher replication factor protects the data only after it has been applied.
    int most =
        Math.min(
            evictable(spec),
            evictable(
                observed.resource().status().appliedSpec().map(ClusterSpec::read).orElse(spec)));
    return PdbManifest.of(
        observed.resource(),
        spec.maxUnavailable()
            .filter(_ -> spec.unavailablePods() <= most)
            .orElse(JsonValue.of(most)));
  }

  private static int evictable(ClusterSpec spec) {
    return ReplicationFactors.of(spec).evictable();
  }

  private static Manifest closed(ObservedCluster observed) {
    return PdbManifest.of(observed.resource(), NONE);
  }
}
