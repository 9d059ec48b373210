package io.acko.domain.disruption.facts;

import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.capacity.ClusterCapacity;
import io.acko.domain.capacity.HoldSupport;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether the Aerospike nodes hold migrations while a pod is away (ADR 0096).
 *
 * <p>Normally the other nodes copy the records of an absent pod. If the copy does not fit, it stops
 * writes without restoring the second replica, so the nodes wait for the pod instead. The pods get
 * this decision beforehand in an annotation, because a pod eviction does not pass through the
 * operator. The operator ends a hold through the same annotation, once the copy would fit.
 */
public final class MigrationHold {
  /** The pods are told a little early, so that growing data does not close the PDB first. */
  private static final double GROWTH_TO_BEGIN = 1.02;

  /** Larger, so that client load does not toggle the annotation. */
  private static final double GROWTH_TO_KEEP = 1.06;

  private MigrationHold() {}

  /**
   * Returns how long the pods should hold migrations: zero for no hold, and otherwise {@link
   * MigrationSettings#holdLimit}. While the usage is unknown or changes with a migration, the
   * earlier decision stays.
   */
  public static Duration desired(SafetyContext context) {
    boolean isTold = current(context.observed()).isPositive();
    if (!isTold && HoldSupport.of(context.observed(), context.members()) != HoldSupport.AVAILABLE) {
      return Duration.ZERO;
    }
    Optional<ClusterCapacity> settled = measureIfSettled(context);
    if (settled.isPresent()) {
      return desired(context.observed(), settled.get());
    }
    if (!isTold || (isActive(context) && mayEnd(context))) {
      return Duration.ZERO;
    }
    return context.spec().lifecycle().migrations().holdLimit();
  }

  /** Returns the same for a stable cluster with this capacity. */
  public static Duration desired(ObservedCluster observed, ClusterCapacity cluster) {
    if (cluster.holds() != HoldSupport.AVAILABLE) {
      return Duration.ZERO;
    }
    ClusterCapacity judged = withReserve(observed, cluster);
    boolean copyFits =
        judged.layout().nodes().stream()
            .allMatch(node -> judged.whileAway(List.of(node.pod())).breaches().isEmpty());
    return copyFits ? Duration.ZERO : observed.spec().lifecycle().migrations().holdLimit();
  }

  /** Returns how long the running pods have been told to hold; zero for no hold. */
  public static Duration current(ObservedCluster observed) {
    return observed.pods().stream()
        .filter(ObservedPod::isServerStarted)
        .flatMap(pod -> pod.migrationHold().stream())
        .max(Comparator.naturalOrder())
        .or(() -> observed.pods().stream().findFirst().map(pod -> inConfigMap(observed, pod)))
        .orElse(Duration.ZERO);
  }

  /** Returns the value that a pod uses until it has the annotation. */
  public static Duration inConfigMap(ObservedCluster observed, ObservedPod pod) {
    return observed
        .configMapEntry(pod.rack(), StartupFiles.MIGRATION_HOLD)
        .map(ObservedPod::parseHold)
        .orElse(Duration.ZERO);
  }

  /** Returns whether an Aerospike node reports that it holds migrations. */
  public static boolean isActive(SafetyContext context) {
    return context.nodes().stream()
        .anyMatch(node -> MigrationRequest.isHeld(node.service().config()));
  }

  /** Returns whether migrations are held when the target of a restart leaves. */
  public static boolean appliesTo(SafetyContext context) {
    return context.targets().size() == 1
        && !context.effect().endsStall()
        && unprepared(context).isEmpty();
  }

  /** Returns the members that have not been told to hold. */
  public static List<String> unprepared(SafetyContext context) {
    return context.members().stream()
        .filter(
            name ->
                context
                    .pod(name)
                    .filter(ObservedPod::hasMigrationAgent)
                    .flatMap(ObservedPod::migrationHold)
                    .filter(Duration::isPositive)
                    .isEmpty())
        .toList();
  }

  private static boolean mayEnd(SafetyContext context) {
    Optional<AbsentMembers> absence = AbsentMembers.of(context);
    if (absence.isEmpty()) {
      return holdsForNoPod(context);
    }
    List<String> absent = absence.get().pods();
    if (absent.stream().allMatch(pod -> isCopyPlanned(context.operatorState(), pod))) {
      return true;
    }
    return absence
        .get()
        .capacity(context)
        .map(cluster -> withReserve(context.observed(), cluster).whileAway(absent))
        .map(copy -> copy.breaches().isEmpty())
        .is(true);
  }

  /** A delayed request can name the size from before a scale-down, so that no pod ends the hold. */
  private static boolean holdsForNoPod(SafetyContext context) {
    int pods = context.topology().pods().size();
    return FormedCluster.allOf(context.observed()).stream()
            .anyMatch(cluster -> cluster.isFullyObserved() && cluster.pods().size() == pods)
        && context.nodes().stream().anyMatch(AerospikeNodeInfo::holdsMigrations);
  }

  /**
   * A scale-down and some refills wait for the copy, because the forecast has shown that it fits.
   * The pod that leaves does not know that, so it may have begun a hold.
   */
  private static boolean isCopyPlanned(PersistedOperatorState state, String pod) {
    return state.journal().scaleDown().filter(entry -> entry.pods().containsKey(pod)).isPresent()
        || state
            .disruption()
            .refill()
            .filter(refill -> refill.awaitsMigrations() && refill.pod().equals(pod))
            .isPresent();
  }

  /**
   * A hold also avoids a copy that only just fits, and record evictions that the user accepts. A
   * user who removes pods has asked for that copy, so it is then judged as the scale-down is.
   */
  private static ClusterCapacity withReserve(ObservedCluster observed, ClusterCapacity cluster) {
    if (observed.spec().size() < cluster.layout().nodes().size()) {
      return cluster.acceptingEvictions(DataLossOverride.of(observed.resource())::covers);
    }
    return cluster.grownBy(current(observed).isZero() ? GROWTH_TO_BEGIN : GROWTH_TO_KEEP);
  }

  /**
   * The counter of migrations reads 0 for a moment after a pod has left (server 8.1.2), so a
   * cluster that holds migrations never counts as settled.
   */
  private static Optional<ClusterCapacity> measureIfSettled(SafetyContext context) {
    int members = context.members().size();
    boolean settled =
        !isActive(context)
            && context.nodes().size() == members
            && context.nodes().stream()
                .allMatch(
                    node ->
                        node.membership().size().is(members)
                            && node.migrations().partitionsRemaining().is(0L));
    return settled
        ? ClusterCapacity.of(context.observed(), context.members(), context.now()).known()
        : Optional.empty();
  }
}
