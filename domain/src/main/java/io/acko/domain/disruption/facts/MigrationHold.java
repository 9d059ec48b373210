package io.acko.domain.disruption.facts;

import io.acko.domain.capacity.ClusterCapacity;
import io.acko.domain.capacity.HoldSupport;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.StartupFiles;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether the nodes hold migrations when a pod leaves, and for how long (ADR 0096).
 *
 * <p>The pods are told beforehand, because an eviction does not pass through the operator.
 */
public final class MigrationHold {
  /** For scheduling, pulling the image and attaching the volumes. */
  private static final Duration POD_START = Duration.ofMinutes(5);

  /** The pods are told a little early, so that growing data does not close the PDB first. */
  private static final double GROWTH_TO_BEGIN = 1.02;

  /** Larger, so that client load does not toggle the annotation. */
  private static final double GROWTH_TO_KEEP = 1.06;

  private MigrationHold() {}

  /** Returns the deadline that the pods should have; zero for no hold. */
  public static Duration desired(SafetyContext context) {
    if (HoldSupport.of(context.observed(), context.members()) != HoldSupport.AVAILABLE) {
      return Duration.ZERO;
    }
    Duration current = current(context.observed());
    Optional<ClusterCapacity> measured = measure(context);
    if (measured.isEmpty()) {
      return current.isZero()
          ? current
          : context.spec().lifecycle().migrations().maxHold().orElse(current);
    }
    return desired(context.observed(), measured.get());
  }

  /** Returns the same for a stable cluster with this capacity. */
  public static Duration desired(ObservedCluster observed, ClusterCapacity cluster) {
    if (cluster.holds() != HoldSupport.AVAILABLE) {
      return Duration.ZERO;
    }
    ClusterCapacity grown =
        cluster.grownBy(current(observed).isZero() ? GROWTH_TO_BEGIN : GROWTH_TO_KEEP);
    boolean copyFits =
        grown.layout().nodes().stream()
            .allMatch(node -> grown.whileAway(List.of(node.pod())).breaches().isEmpty());
    return copyFits ? Duration.ZERO : deadline(observed, cluster);
  }

  /** Returns the deadline that a hold would have. The estimate doubles, so it rarely changes. */
  public static Duration deadline(ObservedCluster observed, ClusterCapacity cluster) {
    Optional<Duration> specified = observed.spec().lifecycle().migrations().maxHold();
    if (specified.isPresent()) {
      return specified.get();
    }
    Duration needed = POD_START.plus(cluster.coldStart());
    Duration estimate = POD_START;
    while (estimate.compareTo(needed) < 0) {
      estimate = estimate.multipliedBy(2);
    }
    Duration current = current(observed);
    return cluster.coldStart().isPositive() && current.equals(estimate.multipliedBy(2))
        ? current
        : estimate;
  }

  /** Returns the deadline that the pods have; zero for no hold. */
  public static Duration current(ObservedCluster observed) {
    return observed.pods().stream()
        .flatMap(pod -> pod.migrationHold().stream())
        .max(Comparator.naturalOrder())
        .or(() -> observed.pods().stream().findFirst().map(pod -> inConfigMap(observed, pod)))
        .orElse(Duration.ZERO);
  }

  /** Returns the deadline that a pod uses until it has the annotation. */
  public static Duration inConfigMap(ObservedCluster observed, ObservedPod pod) {
    return observed
        .configMapEntry(pod.rack(), StartupFiles.MIGRATION_HOLD)
        .map(ObservedPod::parseHold)
        .orElse(Duration.ZERO);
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

  /** Evictions count even if the user accepts them. Usage during a migration is not typical. */
  private static Optional<ClusterCapacity> measure(SafetyContext context) {
    int members = context.members().size();
    boolean settled =
        context.nodes().size() == members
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
