package io.acko.domain.disruption.facts;

import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.capacity.ClusterCapacity;
import io.acko.domain.capacity.HoldSupport;
import io.acko.domain.disruption.records.FormedCluster;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.MigrationSettings;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether the Aerospike nodes pause migrations while a pod is away. Such a pause is called
 * a hold (ADR 0096).
 *
 * <p>Normally the other nodes copy the records of an absent pod. If they have no room for that
 * copy, they fill up and stop writes without restoring the second replica. With a hold, they wait
 * for the pod to return instead.
 *
 * <p>The operator writes the decision to a pod annotation in advance, because a pod eviction does
 * not pass through the operator. The operator ends a hold through the same annotation, once the
 * copy would fit.
 */
public final class MigrationHold {
  /**
   * Holds are enabled when the copy would not fit with 2% more data. If the copy does not fit and
   * holds are not enabled, the PDB blocks pod evictions. The margin gives the pods the annotation
   * before the data has grown that far.
   */
  private static final double GROWTH_TO_BEGIN = 1.02;

  /**
   * Holds stay enabled until the copy would fit with 6% more data, so that small changes of the
   * usage do not toggle the annotation.
   */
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

  /** Returns how long the pods should hold migrations in a stable cluster with this capacity. */
  public static Duration desired(ObservedCluster observed, ClusterCapacity cluster) {
    if (cluster.holds() != HoldSupport.AVAILABLE) {
      return Duration.ZERO;
    }
    return copyFits(withReserve(observed, cluster))
        ? Duration.ZERO
        : observed.spec().lifecycle().migrations().holdLimit();
  }

  /**
   * Returns whether the other nodes have room for the records of any one pod; empty while the usage
   * is unknown or changes with a migration.
   *
   * @param didFit the last answer, which small changes of the usage do not change
   */
  public static Optional<Boolean> copyFits(SafetyContext context, boolean didFit) {
    return measureIfSettled(context).map(cluster -> copyFits(cluster, didFit));
  }

  /** Like {@link #copyFits(SafetyContext, boolean)}, for a stable cluster with this capacity. */
  static boolean copyFits(ClusterCapacity cluster, boolean didFit) {
    return copyFits(cluster.grownBy(didFit ? GROWTH_TO_BEGIN : GROWTH_TO_KEEP));
  }

  private static boolean copyFits(ClusterCapacity cluster) {
    return cluster.layout().nodes().stream()
        .allMatch(node -> cluster.whileAway(List.of(node.pod())).breaches().isEmpty());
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

  /**
   * Returns whether an active hold can end: no pod is absent, the operator is waiting for the copy
   * of the absent pods' records, or that copy now fits.
   */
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

  /**
   * Returns whether migrations are held although no pod is absent. A hold waits for the cluster
   * size that its request names, and a delayed request can name the cluster size from before a
   * scale-down. That size is never reached again, so the operator has to end the hold.
   */
  private static boolean holdsForNoPod(SafetyContext context) {
    int pods = context.topology().pods().size();
    return FormedCluster.allOf(context.observed()).stream()
            .anyMatch(cluster -> cluster.isFullyObserved() && cluster.pods().size() == pods)
        && context.nodes().stream().anyMatch(AerospikeNodeInfo::holdsMigrations);
  }

  /**
   * Returns whether the operator is waiting for the other nodes to copy this pod's records, as in a
   * scale-down and some refills. The forecast has then shown that the copy fits. The leaving pod
   * does not know that, and may have begun a hold that must be ended.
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
   * Returns the capacity with which to decide whether the copy fits. Normally it includes a reserve
   * for growth, so that a hold also avoids a copy that only just fits. During a scale-down the user
   * has requested the copy, so there is no reserve, and record evictions that the user accepts do
   * not count.
   */
  private static ClusterCapacity withReserve(ObservedCluster observed, ClusterCapacity cluster) {
    if (observed.spec().size() < cluster.layout().nodes().size()) {
      return cluster.acceptingEvictions(DataLossOverride.of(observed.resource())::coversEvictions);
    }
    return cluster.grownBy(current(observed).isZero() ? GROWTH_TO_BEGIN : GROWTH_TO_KEEP);
  }

  /**
   * Measures the capacity if all members are present and no migration is running. The counter of
   * migrations reads 0 for a moment after a pod has left (server 8.1.2), so a cluster that holds
   * migrations never counts as settled.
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
