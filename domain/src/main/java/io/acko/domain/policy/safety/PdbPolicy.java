package io.acko.domain.policy.safety;

import io.acko.domain.api.Provisional;
import io.acko.domain.disruption.PdbEvictionState;
import io.acko.domain.disruption.checks.EvictionChecks;
import io.acko.domain.disruption.facts.ScaleUpStep;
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
import io.acko.domain.state.topology.RackStatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Manages the PDB, so that a node drain cannot lose data.
 *
 * <p>A pod can be ready while it is still receiving records, so a fixed PDB would let a second
 * drain remove the last replica. The operator therefore opens the PDB (allows evictions) only while
 * the cluster is stable and an eviction loses no data. Otherwise it closes the PDB. A broken pod
 * may still be evicted once the other pods hold every record.
 *
 * <p>A whole rolling restart costs two writes of the PDB. A plain pod deletion bypasses it.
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
    // The pods must never be without a PDB. The Go operator's per-rack PDBs are therefore deleted
    // only once the cluster-wide PDB is observed.
    if (steps.isEmpty() && budget.filter(pdb -> !pdb.terminating()).isPresent()) {
      steps =
          rackPdbs(context)
              .flatMap(pdb -> delete(pdb, "replaced by the cluster-wide PDB"))
              .toList();
    }
    return kept(context, steps);
  }

  /**
   * Without any valid spec, keeps a PDB that allows at most one eviction. No PDB is deleted, and
   * none is created while the Go operator's PDBs exist.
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

  /**
   * Returns the per-rack PDBs of the Go operator. They must be replaced, because Kubernetes does
   * not evict a pod that two PDBs select.
   */
  private static Stream<ObservedObject> rackPdbs(ReconcileContext context) {
    return context.observed().objects().keySet().stream()
        .filter(context.names()::isRackPdb)
        .flatMap(ref -> context.owned(ref).stream());
  }

  private static Stream<WriteStep> delete(ObservedObject budget, String reason) {
    return budget.terminating() ? Stream.empty() : Stream.of(WriteStep.Delete.of(budget, reason));
  }

  /**
   * Returns the steps together with the current operator state. The operator records a disruption,
   * such as a pod restart, in that state and then closes the PDB. If no policy returned the state,
   * this reconcile would cancel the recorded disruption.
   */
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
   * Builds the PDB. It normally uses {@code maxUnavailable}, but uses {@code minAvailable} if
   * evictions can remove all pods of a rack. Kubernetes ignores a StatefulSet without pods when it
   * evaluates {@code maxUnavailable}, and would allow another eviction too early (ADR 0027).
   *
   * <p>With {@code minAvailable}, each added pod allows one more eviction, so the operator closes
   * the PDB before a scale-up.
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
    // A PDB cannot have both minAvailable and maxUnavailable, and an apply cannot remove a field
    // that another manager also owns. The operator first sets maxUnavailable to 0%, and so becomes
    // the only owner of that field. A later reconcile can then replace it with minAvailable.
    return evictions > 0 && (hasMin || budget.stream().allMatch(PdbPolicy::isClosed))
        ? PdbManifest.withMinAvailable(context.resource(), Math.max(0, pods - evictions))
        : PdbManifest.blocking(context.resource(), existing);
  }

  private static boolean isAboutToScaleUp(ReconcileContext context) {
    return !context.specUnverified()
        && !context.spec().paused()
        && ScaleUpStep.isDue(context.safety());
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
