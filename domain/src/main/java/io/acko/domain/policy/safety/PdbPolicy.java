package io.acko.domain.policy.safety;

import io.acko.domain.api.Provisional;
import io.acko.domain.disruption.PdbEvictionState;
import io.acko.domain.disruption.checks.EvictionChecks;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.manifest.PdbManifest;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.IntOrPercent;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.scaleup.ScaleUpCalculator;
import io.acko.domain.state.topology.RackStatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Manages the PDB, which allows evictions only while the cluster is stable and they lose no data,
 * and that of a broken pod once the others hold every record.
 *
 * <p>Kubernetes counts ready pods, and a pod is ready while it still receives migrations, so a
 * fixed PDB would let a second drain remove the last replica. A whole rolling restart costs two
 * writes. A plain pod deletion bypasses the PDB.
 */
@Provisional(only = {"new", "evaluate"})
public final class PdbPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    Optional<ObservedObject> budget = context.owned(context.names().disruptionBudget());
    if (context.specUnverified()) {
      return withoutValidSpec(context, budget);
    }
    if (context.spec().disruptionBudgetDisabled()) {
      return PolicyResult.of(
          Stream.concat(budget.stream(), rackPdbs(context))
              .flatMap(pdb -> delete(pdb, "spec.disablePDB"))
              .toList());
    }
    List<WriteStep> steps =
        context.apply(manifest(context, budget, maxUnavailable(context.observed())));
    // The pods must never be without a PDB, so ACKO's are deleted only once ours is observed.
    if (steps.isEmpty() && budget.filter(pdb -> !pdb.terminating()).isPresent()) {
      steps =
          rackPdbs(context)
              .flatMap(pdb -> delete(pdb, "replaced by the cluster-wide PDB"))
              .toList();
    }
    return kept(context, steps);
  }

  /**
   * Protects existing pods, one eviction at a time. No PDB is deleted, and none is added to ACKO's.
   */
  private static PolicyResult withoutValidSpec(
      ReconcileContext context, Optional<ObservedObject> budget) {
    boolean needed =
        budget.isPresent()
            || (!context.spec().disruptionBudgetDisabled()
                && !context.topology().pods().isEmpty()
                && rackPdbs(context).findAny().isEmpty());
    return needed
        ? kept(context, context.apply(manifest(context, budget, JsonValue.of(1))))
        : new PolicyResult.InSync();
  }

  /** ACKO's per-rack PDBs. Kubernetes does not evict a pod that two PDBs select. */
  private static Stream<ObservedObject> rackPdbs(ReconcileContext context) {
    return context.observed().objects().keySet().stream()
        .filter(context.names()::isRackPdb)
        .flatMap(ref -> context.owned(ref).stream());
  }

  private static Stream<WriteStep> delete(ObservedObject budget, String reason) {
    return budget.terminating() ? Stream.empty() : Stream.of(WriteStep.Delete.of(budget, reason));
  }

  /** Keeps a pending disruption that is awaiting confirmation. */
  private static PolicyResult kept(ReconcileContext context, List<WriteStep> steps) {
    return steps.isEmpty() || context.operatorState().journal().current().isEmpty()
        ? PolicyResult.of(steps)
        : new PolicyResult.Apply(steps, Optional.of(context.operatorState()), Optional.empty());
  }

  private static boolean isOpen(ReconcileContext context, Optional<ObservedObject> budget) {
    return switch (PdbEvictionState.of(context.safety(), context.delays())) {
      case ALLOWED -> true;
      case BLOCKED -> false;
      case UNDECIDED -> budget.filter(PdbPolicy::isClosed).isEmpty();
    };
  }

  private static boolean isClosed(ObservedObject budget) {
    return PdbManifest.blocksEvictions(budget.body());
  }

  /**
   * Uses {@code minAvailable} if evictions can empty a rack. Kubernetes subtracts {@code
   * maxUnavailable} from the replicas of only those StatefulSets that have a pod, so it would allow
   * the next eviction until the pod is created again (ADR 0027). A fixed minimum would allow more
   * evictions after a scale-up, so it is closed before one.
   */
  private static Manifest manifest(
      ReconcileContext context, Optional<ObservedObject> budget, JsonValue requested) {
    List<Integer> racks =
        context.topology().statefulSets().stream().map(RackStatefulSet::replicas).toList();
    int pods = racks.stream().mapToInt(Integer::intValue).sum();
    int limit = IntOrPercent.read(Optional.of(requested)).orElse(IntOrPercent.NONE).roundedUp(pods);
    EvictionChecks checks = new EvictionChecks(context.safety());

    Optional<JsonObject> existing = budget.map(ObservedObject::body);
    boolean hasMin = existing.filter(PdbManifest::hasMinAvailable).isPresent();
    if (!isOpen(context, budget) || (hasMin && isAboutToScaleUp(context))) {
      return checks.allowsEvictingBrokenPods()
          ? PdbManifest.allowingOnlyUnreadyPods(context.resource(), existing)
          : PdbManifest.blocking(context.resource(), existing);
    }
    int evictions = checks.evictableMembers(limit);
    JsonValue maxUnavailable = evictions == limit ? requested : JsonValue.of(evictions);
    if (!hasMin && racks.stream().noneMatch(rack -> rack > 0 && rack <= evictions && rack < pods)) {
      return PdbManifest.of(context.resource(), maxUnavailable);
    }
    // A PDB cannot have both fields, and an apply removes only one that no other manager owns.
    // Changing its value to 0% first makes the operator the only owner.
    return evictions > 0 && (hasMin || budget.stream().allMatch(PdbPolicy::isClosed))
        ? PdbManifest.withMinAvailable(context.resource(), Math.max(0, pods - evictions))
        : PdbManifest.blocking(context.resource(), existing);
  }

  private static boolean isAboutToScaleUp(ReconcileContext context) {
    return !context.specUnverified()
        && !context.spec().paused()
        && ScaleUpCalculator.isDue(context.observed());
  }

  /** Limits maxUnavailable so that evictions cannot remove all replicas of a record. */
  private static JsonValue maxUnavailable(ObservedCluster observed) {
    ClusterSpec spec = observed.spec();
    // A higher replication factor protects the data only after it has been applied. The nodes are
    // asked as well, because appliedSpec is not updated by a rollout that did not complete.
    Stream<ReplicationFactors> declared =
        observed.resource().desiredAndAppliedSpecs().map(ReplicationFactors::of);
    Stream<ReplicationFactors> running =
        observed.servers().stream()
            .flatMap(
                server ->
                    observed.node(server.pod()).flatMap(ReplicationFactors::of).known().stream());
    int most =
        Stream.concat(declared, running)
            .mapToInt(ReplicationFactors::evictable)
            .min()
            .orElseThrow();
    return spec.maxUnavailable()
        .filter(_ -> spec.unavailablePods() <= most)
        .orElse(JsonValue.of(most));
  }
}
