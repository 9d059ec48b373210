package io.acko.domain.disruption;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.CurrentDisruption;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.ScaleDownProgress;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Updates the {@link DisruptionState} from each observation of the cluster. */
public final class DisruptionStateTracker {
  private DisruptionStateTracker() {}

  /** Returns the stored state, updated with what this observation shows. */
  public static PersistedOperatorState update(ObservedCluster observed, Instant time) {
    PersistedOperatorState stored = observed.resource().status().operatorState();
    SafetyContext context = SafetyContext.of(observed, stored, time.truncatedTo(ChronoUnit.MILLIS));
    PersistedOperatorState updated =
        stored
            .withDisruption(state -> IneffectiveRestarts.track(state, context))
            .withDisruption(state -> RefillTracker.track(state, context))
            .withDisruption(state -> IncompleteReplicas.track(state, context))
            .withDisruption(state -> trackMembership(state, context))
            .withDisruption(state -> trackScaleDown(state, context))
            .withDisruption(state -> expireRollback(state, context))
            .withDisruption(
                state ->
                    state.withCancelled(
                        state.cancelled().stream()
                            .filter(one -> mayYetHappen(one, observed))
                            .toList()));
    return updated
        .withPossibleDataLoss(DataLossDetector.track(context, updated.disruption()))
        .withSizeIncreaseTime(SizeFlapping.track(context, updated));
  }

  private static DisruptionState trackMembership(DisruptionState state, SafetyContext context) {
    Optional<String> stableKey = DisruptionGuard.stableKey(context);
    if (stableKey.isPresent()) {
      return completeRestart(
          RefillTracker.complete(state.withStable(snapshot(state, context, stableKey.get()))),
          context.observed());
    }
    // Hibernated nodes are not lost: they return with their data.
    return context.operatorState().hibernation().isPresent()
        ? state
        : trackRestarts(state.withLostNodes(NodeLossChecks.lostNodes(context)), context.observed());
  }

  /**
   * Marks the nodes that the operator restarted. The current disruption does not keep that fact,
   * because the repair of another pod replaces it.
   */
  private static DisruptionState trackRestarts(DisruptionState state, ObservedCluster observed) {
    DisruptionState marked = state;
    for (CurrentDisruption one : started(state, observed).toList().reversed()) {
      marked =
          switch (one.type()) {
            case DisruptionType.Restart _ -> marked.withRestarted(one.pods().keySet(), true);
            case DisruptionType.Repair _ -> marked.withRestarted(one.pods().keySet(), false);
            case DisruptionType.ScaleDown _, DisruptionType.Hibernation _ -> marked;
          };
    }
    return marked;
  }

  /** Returns the recorded disruptions that have started: the current one, then cancelled ones. */
  private static Stream<CurrentDisruption> started(
      DisruptionState state, ObservedCluster observed) {
    return Stream.concat(state.current().stream(), state.cancelled().stream())
        .filter(one -> DisruptionProgress.hasStarted(one, observed));
  }

  private static StableClusterSnapshot snapshot(
      DisruptionState state, SafetyContext context, String key) {
    SortedMap<String, Uid> pods = context.uids(context.members());
    StableClusterSnapshot seen = new StableClusterSnapshot(key, pods, context.now());
    return state
        .lastStable()
        .filter(seen::isSameAs)
        // A time in the future means that the clock was set back. Start again from now.
        .filter(stable -> !stable.since().isAfter(context.now()))
        .orElse(seen)
        .withStorage(DataLossDetector.snapshot(context));
  }

  /** A restart that has started is complete once the cluster is stable. */
  private static DisruptionState completeRestart(DisruptionState state, ObservedCluster observed) {
    return state
            .current()
            .filter(one -> !(one.type() instanceof DisruptionType.ScaleDown))
            .filter(one -> DisruptionProgress.hasStarted(one, observed))
            .isPresent()
        ? state.withoutCurrent()
        : state;
  }

  /**
   * Starts tracking a scale-down once its StatefulSet has shrunk, even if it was cancelled and a
   * delayed write carried it out. Stops tracking it if the StatefulSet has grown back.
   */
  private static DisruptionState trackScaleDown(DisruptionState state, SafetyContext context) {
    Optional<CurrentDisruption> begun =
        started(state, context.observed())
            .filter(one -> one.type() instanceof DisruptionType.ScaleDown)
            .findFirst();
    if (begun.isPresent() && begun.get().type() instanceof DisruptionType.ScaleDown removal) {
      CurrentDisruption started = begun.get();
      return state.withScaleDown(
          new ScaleDownProgress(
              removal,
              started.pods(),
              started.wasReady(),
              started.clusterKey(),
              started.startTime()));
    }
    return state
            .scaleDown()
            .filter(
                one ->
                    !context
                        .topology()
                        .isScaledBelow(one.scaleDown().statefulSet(), one.scaleDown().replicas()))
            .isPresent()
        ? state.withoutScaleDown()
        : state;
  }

  /** A rollback is kept until the spec has changed and the StatefulSet has its pod back. */
  private static DisruptionState expireRollback(DisruptionState state, SafetyContext context) {
    long generation = context.observed().resource().generation();
    return state.withScaleDownRollback(
        state
            .scaleDownRollback()
            .filter(
                rollback ->
                    rollback.generation() == generation
                        || context
                            .topology()
                            .isScaledBelow(rollback.statefulSet(), rollback.replicas())));
  }

  /** Drops the current disruption unless it has started. */
  public static PersistedOperatorState withoutUnstartedDisruption(
      PersistedOperatorState storedState, ObservedCluster observed) {
    return storedState
            .disruption()
            .current()
            .filter(one -> DisruptionProgress.hasStarted(one, observed))
            .isPresent()
        ? storedState
        : storedState.withDisruption(DisruptionState::withoutCurrent);
  }

  /** Lists the stored disruption as cancelled if {@code next} drops it before it has completed. */
  public static PersistedOperatorState withCancelledDisruption(
      PersistedOperatorState next, ObservedCluster observed) {
    DisruptionState state = next.disruption();
    return observed
        .resource()
        .status()
        .operatorState()
        .disruption()
        .current()
        .filter(stored -> state.current().filter(stored::hasSameTargetAs).isEmpty())
        .filter(stored -> mayYetHappen(stored, observed))
        .filter(stored -> state.cancelled().stream().noneMatch(stored::hasSameTargetAs))
        .map(stored -> Stream.concat(state.cancelled().stream(), Stream.of(stored)).toList())
        .map(cancelled -> next.withDisruption(_ -> state.withCancelled(cancelled)))
        .orElse(next);
  }

  private static boolean mayYetHappen(CurrentDisruption disruption, ObservedCluster observed) {
    return !DisruptionProgress.remainingTargets(disruption, observed).isEmpty();
  }
}
