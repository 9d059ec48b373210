package io.acko.domain.policy.safety;

import io.acko.domain.capacity.TighterLimits;
import io.acko.domain.capacity.Usage;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.FailedSafetyCheck;
import io.acko.domain.disruption.checks.SafetyResult;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.disruption.facts.DeferredFactors;
import io.acko.domain.disruption.facts.FullNodes;
import io.acko.domain.disruption.facts.OrphanNodes;
import io.acko.domain.disruption.facts.StalledMigrations;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.storage.OversizedStorage;
import io.acko.domain.state.topology.DesiredRevision;
import io.acko.domain.state.topology.PendingPods;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Delays a spec edit until the cluster is stable, if the edit leaves less room for records. Such
 * edits are a smaller size, a lower limit or threshold, and a higher replication factor.
 *
 * <p>While a pod is away or partitions migrate, the nodes store more than their share. For example,
 * three nodes at 30% reach 45% during a drain, so {@code evict-used-pct: 40} would evict records
 * then, although it is harmless once the pod is back.
 */
public final class RoomReduction {
  private static final Duration RECHECK = Duration.ofSeconds(10);

  private RoomReduction() {}

  /**
   * Returns the wait if the spec leaves less room than an earlier one, and the cluster is not
   * stable. Reverting an unfinished change does not wait, and neither does an edit for which the
   * user has accepted data loss.
   */
  static Optional<PolicyResult> beforeAccepting(ReconcileContext context, ClusterSpec earlier) {
    return mayNeedSpec(context, earlier)
        ? Optional.empty()
        : awaitStableCluster(context, since(earlier, context));
  }

  /**
   * Returns a wait if it is unsafe to lower an eviction threshold on the running nodes now. The
   * spec was accepted on the basis of a capacity forecast, which no longer applies if a pod has
   * left since then.
   */
  public static Optional<PolicyResult> beforeReconfiguring(ReconcileContext context) {
    if (context.operatorState().disruption().lostNodes().isEmpty()) {
      return Optional.empty();
    }
    ClusterSpec applied = context.resource().appliedSpec().orElse(context.spec());
    return awaitStableCluster(
        context, since(applied, context).stream().filter(Usage::evicts).toList());
  }

  private static Optional<PolicyResult> awaitStableCluster(
      ReconcileContext context, List<Usage> tightened) {
    if (tightened.isEmpty()
        || !(DisruptionGuard.checkStable(context.safety())
            instanceof SafetyResult.Unsafe(List<FailedSafetyCheck> causes))) {
      return Optional.empty();
    }
    Obstacle cause =
        context.observed().pods().stream()
            .filter(pod -> pod.server() == ServerContainerState.RUNNING && !pod.terminating())
            .map(pod -> PendingPods.mayHang(context.observed(), pod.name()))
            .findFirst()
            .orElse(causes.getFirst().obstacle());
    Usage first = tightened.getFirst();
    return Optional.of(
        PolicyResult.waitFor(
            Reason.AWAITING_STABLE_CLUSTER,
            cause.after(
                "The spec waits for a stable cluster, because it brings namespace %s closer to %s: "
                    .formatted(first.namespace(), first.limit().setting())),
            RECHECK));
  }

  /**
   * Returns the limits that are tighter in the current spec than in both the earlier and the
   * applied spec. A limit is omitted if the user has accepted the consequence of reaching it.
   */
  static List<Usage> since(ClusterSpec earlier, ReconcileContext context) {
    Optional<ClusterSpec> applied = context.resource().appliedSpec();
    if (applied.isEmpty()) {
      return List.of();
    }
    DataLossOverride consent = DataLossOverride.of(context.resource());
    List<Usage> tightened =
        new ArrayList<>(TighterLimits.between(earlier, context.spec(), context.names()));
    tightened.removeIf(consent::covers);
    if (!tightened.isEmpty()) {
      tightened.retainAll(TighterLimits.between(applied.get(), context.spec(), context.names()));
    }
    return tightened;
  }

  /**
   * Returns whether the cluster may need this edit to become stable, for example because a pod
   * cannot be scheduled with its old memory request. Waiting for stability would then never end, so
   * only the capacity forecast decides.
   */
  private static boolean mayNeedSpec(ReconcileContext context, ClusterSpec earlier) {
    return context.spec().size() > earlier.size()
        || !FullNodes.of(context.safety()).isEmpty()
        || isChangingFactors(context)
        || letsServersStart(context)
        || StalledMigrations.isStalled(context.observed())
        || context.safety().members().stream().anyMatch(pod -> podMayNeedSpec(context, pod));
  }

  /**
   * Returns whether some nodes already have a new replication factor, for example because the
   * operator crashed halfway. The other nodes must then get it too. A node that keeps its factor
   * while the accepted spec postpones a lower one has no new factor.
   */
  static boolean isChangingFactors(ReconcileContext context) {
    ReplicationFactors accepted = DeferredFactors.inEffect(context.withLastValidSpec().safety());
    return context.safety().nodes().stream()
        .anyMatch(node -> ReplicationFactors.of(node).map(accepted::differFrom).is(true));
  }

  /** Returns whether the spec cures {@link OversizedStorage}, usually with a higher factor. */
  static boolean letsServersStart(ReconcileContext context) {
    return OversizedStorage.withSpec(context.observed()).pods().size()
        < OversizedStorage.now(context.observed()).pods().size();
  }

  private static boolean podMayNeedSpec(ReconcileContext context, String name) {
    Optional<ObservedPod> found = context.observed().pod(name);
    if (found.isEmpty() || !context.safety().facts(name).desired()) {
      // The pod is missing or no longer desired. The edit may be the fix: a quota may refuse the
      // pod with its old resources, or the edit may remove a lost pod.
      return !context.safety().isServing(name);
    }
    ObservedPod pod = found.get();
    if (pod.isServerReady() || pod.terminating()) {
      return false;
    }
    RackStatefulSet set = context.topology().forPod(name).orElseThrow();
    DesiredRevision desired =
        DesiredRevision.of(context.resource(), context.resource().rack(set.id()), set.object());
    return pod.hasFailedContainer()
        || pod.server() == ServerContainerState.ENDED
        || OrphanNodes.isOrphan(context.observed(), name)
        || !desired.hasPodSpecOf(pod);
  }
}
