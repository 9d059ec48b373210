package io.acko.domain.disruption.tracking;

import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.IncompleteReplicas;
import io.acko.domain.disruption.checks.IneffectiveRestarts;
import io.acko.domain.disruption.checks.NodeLossChecks;
import io.acko.domain.disruption.facts.LoweredFactors;
import io.acko.domain.disruption.facts.MinClusterSize;
import io.acko.domain.disruption.facts.MissingDataFiles;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.facts.ServerFate;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.Journal;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Updates the {@link DisruptionState} from each observation of the cluster. That state is the
 * history that the safety checks need, such as when the cluster was last stable and which nodes
 * have left since.
 */
public final class DisruptionStateTracker {
  private DisruptionStateTracker() {}

  /** Returns the stored state, updated with what this observation shows. */
  public static PersistedOperatorState update(ObservedCluster observed, Instant time) {
    Instant now = time.truncatedTo(ChronoUnit.MILLIS);
    PersistedOperatorState known =
        withHistory(observed, now)
            .withDisruption(
                state -> state.withSnapshots(one -> MissingDataFiles.track(one, observed)));
    PersistedOperatorState stored =
        known.withDisruption(_ -> LoweredFactors.track(known, observed, now));
    SafetyContext context =
        withoutHarmfulScaleDown(
            SafetyContext.of(
                observed,
                stored.withJournal(journal -> DisruptionProgress.update(journal, observed)),
                now));
    PersistedOperatorState updated =
        stored
            .withDisruption(state -> IneffectiveRestarts.track(state, context))
            .withDisruption(state -> RefillTracker.track(state, context))
            .withJournal(_ -> context.operatorState().journal())
            .withDisruption(state -> IncompleteReplicas.track(state, context))
            .withDisruption(state -> trackMembership(state, context))
            .withDisruption(state -> NamespaceRecoveryTracker.track(state, context))
            .withDisruption(state -> state.withSnapshots(one -> ServerFate.track(context, one)))
            .withDisruption(state -> expireRollback(state, context));
    return updated
        .withPossibleDataLoss(DataLossDetector.track(context, updated.disruption()))
        .withSizeIncreaseTime(SizeFlapping.track(context, updated));
  }

  /** Returns the stored state. If its history was lost, the ConfigMaps supply the holders. */
  private static PersistedOperatorState withHistory(ObservedCluster observed, Instant now) {
    PersistedOperatorState stored = observed.resource().status().operatorState();
    if (stored.disruption().lastStable().isPresent() || stored.disruption().holders().isPresent()) {
      return stored;
    }
    return AssumedHolders.inConfigMaps(SafetyContext.of(observed, stored, now))
        .map(holders -> stored.withDisruption(state -> state.withHolders(holders)))
        .orElse(stored);
  }

  /**
   * If a pod loses its storage while the nodes copy the records of a removed pod, the PVCs of the
   * removed pod may have the last copies. The scale-down then leaves the journal, so the operator
   * restores the pod like any other missing member. It removes the pod again once the cluster is
   * stable.
   */
  private static SafetyContext withoutHarmfulScaleDown(SafetyContext context) {
    PersistedOperatorState state = context.operatorState();
    return state
        .journal()
        .scaleDown()
        .filter(
            removal ->
                MinClusterSize.of(context).required().stream()
                    .anyMatch(required -> required.dependOn(removal.pods().keySet(), context)))
        .map(removal -> state.withJournal(journal -> journal.without(removal::equals)))
        .map(without -> SafetyContext.of(context.observed(), without, context.now()))
        .orElse(context);
  }

  private static DisruptionState trackMembership(DisruptionState state, SafetyContext context) {
    Optional<String> stableKey = DisruptionGuard.stableKey(context);
    if (stableKey.isPresent()) {
      // The cluster is stable again, so the started disruptions are removed from the journal. A
      // scale-down stays there until ScaleDownVerificationPolicy has compared the record counts.
      Journal open =
          state
              .journal()
              .without(entry -> entry.stage() == Disruption.Stage.STARTED && !entry.isScaleDown());
      return RefillTracker.complete(
          state.withJournal(open).withStable(snapshot(state, context, stableKey.get())));
    }
    // Hibernated nodes are not lost: they return with their data.
    return context.operatorState().hibernation().isPresent()
        ? state
        : RecoveryTracker.track(state, context).withLostNodes(NodeLossChecks.lostNodes(context));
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
        .withStorage(DataLossDetector.snapshot(context, context.members()));
  }

  /**
   * Forgets the rollback of a scale-down if the spec has changed or a retry is forced, once the
   * StatefulSet has its pod back.
   */
  private static DisruptionState expireRollback(DisruptionState state, SafetyContext context) {
    ClusterResource resource = context.observed().resource();
    return state.withScaleDownRollback(
        state
            .scaleDownRollback()
            .filter(
                rollback ->
                    (rollback.generation() == resource.generation()
                            && resource.retryToken().isEmpty())
                        || context
                            .topology()
                            .isScaledBelow(rollback.statefulSet(), rollback.replicas())));
  }
}
