package io.acko.domain.disruption.checks;

import io.acko.domain.capacity.Assessment;
import io.acko.domain.capacity.ClusterCapacity;
import io.acko.domain.capacity.Limit;
import io.acko.domain.capacity.Usage;
import io.acko.domain.disruption.facts.CapacityFacts;
import io.acko.domain.disruption.facts.FullNodes;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Predicts for {@code acko plan} whether a later step of a change will be blocked.
 *
 * <p>For example, an edit may first add pods and then restart the old ones. The restart is checked
 * against the capacity that the cluster will have by then. Only the checks whose failure needs an
 * action of the user are run, because the other failures end by themselves.
 */
public final class LaterDisruption {
  /** The checks whose failure lasts until the user acts. */
  private static final Set<SafetyCheck> LASTING =
      Set.of(
          SafetyCheck.UNREADY_POD_IGNORABLE,
          SafetyCheck.BELOW_DATA_LIMIT,
          SafetyCheck.NO_STOP_WRITES,
          SafetyCheck.REPLICA_AVAILABLE,
          SafetyCheck.REPLICAS_COMPLETE,
          SafetyCheck.NO_RECORDS_EVICTED,
          SafetyCheck.DATA_PERSISTED,
          SafetyCheck.METADATA_PERSISTED,
          SafetyCheck.ENOUGH_CAPACITY,
          SafetyCheck.DELETES_KEPT,
          SafetyCheck.NO_LASTING_DOUBT,
          SafetyCheck.DOUBTED_STORAGE_KEPT);

  private final SafetyContext context;
  private final Optional<ClusterCapacity> capacity;
  private final List<Assessment> assessments;

  /**
   * Prepares the checks for the effect of the context.
   *
   * @param capacity the cluster after the earlier steps; empty if its usage is unknown
   */
  public LaterDisruption(SafetyContext context, Optional<ClusterCapacity> capacity) {
    this.context = context;
    this.capacity = capacity;
    this.assessments =
        capacity
            .map(cluster -> cluster.acceptingEvictions(context.dataLossOverride()::coversEvictions))
            .map(cluster -> new CapacityFacts(context, cluster).ofEffect())
            .orElse(List.of());
  }

  /** Returns whether {@link #blockers} can report this reason. */
  public static boolean judges(Reason reason) {
    return LASTING.stream().anyMatch(check -> check.reason() == reason);
  }

  /** Returns the failed checks, in reporting order. */
  public List<FailedSafetyCheck> blockers() {
    return Invariants.requiredFor(context.effect()).stream()
        .filter(check -> LASTING.contains(check) && !isResolvedEarlier(check))
        .flatMap(check -> failures(check).stream().map(one -> new FailedSafetyCheck(check, one)))
        .toList();
  }

  /**
   * Returns whether the disruption needs a capacity check. The repair of a pod that is down needs
   * no such check.
   */
  public boolean needsRoom() {
    return Invariants.requiredFor(context.effect()).contains(SafetyCheck.ENOUGH_CAPACITY);
  }

  /** Returns the forecasts that predict stop-writes but do not block the disruption. */
  public List<Assessment> acceptedStopWrites() {
    return assessments.stream()
        .filter(step -> needsRoom() && !step.breaches(Limit.Outcome.STOPS_WRITES).isEmpty())
        .filter(step -> CapacityChecks.mayStopWrites(context, step, hasFullNode()))
        .toList();
  }

  /** Returns the namespaces whose deleted records return for lack of room, without a wait. */
  public List<String> acceptedReturnOfDeletes() {
    ReturningDeletes deletes = new ReturningDeletes(context, capacity);
    return mayGetUnknownRoom() || !deletes.awaitingChoice().isEmpty()
        ? List.of()
        : deletes.namespaces();
  }

  /** Without the usage, only the operator's last decision is known, which new pods can change. */
  private boolean mayGetUnknownRoom() {
    return capacity.isEmpty() && context.spec().size() > context.members().size();
  }

  private List<Obstacle> failures(SafetyCheck check) {
    if (check == SafetyCheck.DELETES_KEPT) {
      return mayGetUnknownRoom() ? List.of() : new ReturningDeletes(context, capacity).obstacles();
    }
    if (check == SafetyCheck.NO_RECORDS_EVICTED) {
      return CapacityChecks.checkNoRecordsEvicted(context, assessments);
    }
    if (check == SafetyCheck.ENOUGH_CAPACITY) {
      return CapacityChecks.checkCapacity(context, assessments, hasFullNode());
    }
    if (check == SafetyCheck.NO_STOP_WRITES && capacity.isPresent()) {
      return Obstacle.ofEach(
          CapacityChecks.checkNoStopWrites(
              context, () -> FullNodes.addsRoom(context, capacity.get().layout())));
    }
    return check.run(context);
  }

  /**
   * Returns whether a check that fails now can be skipped, because its cause will be gone before
   * this step. Earlier steps add room and set the replication factors, and absent nodes return
   * first.
   */
  private boolean isResolvedEarlier(SafetyCheck check) {
    if (check == SafetyCheck.NO_STOP_WRITES) {
      return !hasFullNode();
    }
    return check == SafetyCheck.REPLICA_AVAILABLE
        && !(context.operatorState().disruption().lostNodes().isEmpty()
            && NamespaceHealthChecks.checkReplicationFactorUnchanged(context).isEmpty());
  }

  private boolean hasFullNode() {
    boolean hasRoom =
        capacity.isPresent()
            && capacity.get().forecast().reached().stream().allMatch(Usage::evicts);
    return !hasRoom && !FullNodes.of(context).isEmpty();
  }
}
