package io.acko.domain.disruption.tracking;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.NodeLossChecks;
import io.acko.domain.disruption.facts.MinClusterSize;
import io.acko.domain.disruption.facts.NamespaceFacts;
import io.acko.domain.disruption.facts.RequiredMembers;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.records.FormedCluster;
import io.acko.domain.disruption.records.NamespaceRecords;
import io.acko.domain.disruption.records.NamespaceReports;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.DeleteHistory;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.Journal;
import io.acko.domain.status.NamespaceHistory;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.PossibleDataLoss;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Updates the {@link DisruptionState} from each observation of the cluster. That state is the
 * history that the safety checks need, such as when the cluster was last stable and where its
 * records are. {@link #update} is the only place that does so, and it lists the steps in order.
 */
public final class DisruptionStateTracker {
  private DisruptionStateTracker() {}

  /**
   * Returns the facts about an observation, with the stored history brought up to date.
   *
   * <p>Each step reads the result of the step before it. Losses are detected in the middle: after
   * all evidence is in the history, and before any step drops the stores that are gone.
   */
  public static SafetyContext update(ObservedCluster observed, Instant time) {
    Instant now = time.truncatedTo(ChronoUnit.MILLIS);
    SafetyContext facts = SafetyContext.of(observed, observed.storedState(), now);

    // 1. Add the evidence. These steps forget nothing.
    facts = withAssumedHistory(facts);
    facts = withProgressOfDisruptions(facts);
    facts = inEachNamespace(facts, StoreTracker::withEmptiedStores);
    facts = inEachNamespace(facts, PlacementTracker::withLoweredFactor);
    facts = inEachNamespace(facts, PlacementTracker::withInterruptedFills);

    // 2. Judge what has happened since the last observation.
    facts = withoutHarmfulScaleDown(facts);
    SafetyContext judged = facts;
    Optional<PossibleDataLoss> loss = DataLossDetector.toReport(facts);
    DeleteHistory deletes = DeleteTracker.track(facts);
    facts = changed(facts, state -> state.withDeletes(deletes));

    // 3. Record the present members, and forget what finished migrations have settled.
    Optional<String> stableKey = DisruptionGuard.stableKey(facts);
    facts = stableKey.isPresent() ? whileStable(facts, stableKey.get()) : whileUnstable(facts);
    facts = inEachNamespace(facts, StoreTracker::withRejoinedServers);
    facts = inEachNamespace(facts, StoreTracker::withStopEvidence);

    // 4. Drop what has expired.
    PersistedOperatorState updated =
        facts
            .operatorState()
            .withDisruption(state -> withoutRestoredPods(expireRollback(state, judged), judged));
    return facts.withOperatorState(
        updated
            .withPossibleDataLoss(
                loss.filter(one -> DataLossDetector.lasts(one, judged, updated.disruption())))
            .withSizeIncreaseTime(SizeFlapping.track(judged, updated)));
  }

  /** If the history was lost with the status, the ConfigMaps supply the holders. */
  private static SafetyContext withAssumedHistory(SafetyContext facts) {
    return facts.operatorState().disruption().hasHistory()
        ? facts
        : withNamespaces(facts, AssumedHolders.inConfigMaps(facts));
  }

  /** A refill and an ineffective restart begin when a journal entry changes, so they read both. */
  private static SafetyContext withProgressOfDisruptions(SafetyContext facts) {
    DisruptionState before = facts.operatorState().disruption();
    Journal journal = DisruptionProgress.update(before.journal(), facts.observed());
    SafetyContext started = changed(facts, state -> state.withJournal(journal));
    DisruptionState after =
        RefillTracker.track(IneffectiveRestartTracker.track(before, started), started);
    return changed(
        started,
        _ -> after.withJournal(journal).withOutOfBlocks(OutOfBlocksTracker.track(started)));
  }

  /**
   * If the cluster {@link RequiredMembers#dependOn needs} a pod that a scale-down has removed, the
   * scale-down leaves the journal. The operator then restores the pod like any other missing
   * member, and removes it again once the cluster is stable.
   */
  private static SafetyContext withoutHarmfulScaleDown(SafetyContext facts) {
    return facts
        .operatorState()
        .journal()
        .scaleDown()
        .filter(
            removal ->
                MinClusterSize.of(facts)
                    .required()
                    .filter(required -> required.dependOn(removal.pods().keySet(), facts))
                    .isPresent())
        .map(
            removal ->
                changed(
                    facts,
                    state ->
                        state
                            .withJournal(state.journal().without(removal::equals))
                            .withPodsToRestore(List.copyOf(removal.pods().keySet()))))
        .orElse(facts);
  }

  private static SafetyContext whileStable(SafetyContext facts, String key) {
    // The started disruptions are over. A scale-down stays in the journal until
    // ScaleDownVerificationPolicy has compared the record counts.
    Journal open =
        facts
            .operatorState()
            .journal()
            .without(entry -> entry.stage() == Disruption.Stage.STARTED && !entry.isScaleDown());
    StableClusterSnapshot stable = snapshot(facts, key);
    SortedMap<String, NamespaceHistory> namespaces =
        histories(
            facts,
            NamespaceFacts.names(facts),
            records -> PlacementTracker.atStableCluster(facts, records, stable));
    return changed(
        facts,
        state ->
            RefillTracker.complete(state)
                .withJournal(open)
                .withStable(stable)
                .withNamespaces(namespaces));
  }

  private static StableClusterSnapshot snapshot(SafetyContext facts, String key) {
    StableClusterSnapshot seen =
        new StableClusterSnapshot(key, facts.uids(facts.members()), facts.now());
    Instant since =
        facts
            .lastStable()
            .filter(seen::isSameAs)
            .map(StableClusterSnapshot::since)
            // A time in the future means that the clock was set back. Start again from now.
            .filter(time -> !time.isAfter(facts.now()))
            .orElse(facts.now());
    SortedMap<String, Integer> replicas = new TreeMap<>();
    for (String name : NamespaceFacts.names(facts)) {
      new NamespaceReports(facts.observed(), name)
          .replicasOn(facts.members())
          .ifPresent(count -> replicas.put(name, count));
    }
    SortedMap<String, String> containers = new TreeMap<>();
    for (String name : facts.members()) {
      facts
          .pod(name)
          .flatMap(pod -> pod.containers().containerRunId())
          .ifPresent(id -> containers.put(name, id));
    }
    return new StableClusterSnapshot(key, seen.pods(), since, replicas, containers);
  }

  private static SafetyContext whileUnstable(SafetyContext facts) {
    // Hibernated nodes are not lost: they return with their data.
    if (facts.operatorState().hibernation().isPresent()) {
      return facts;
    }
    if (!facts.operatorState().disruption().hasHistory()) {
      return withFirstHistory(facts);
    }
    SafetyContext withLostNodes =
        changed(facts, state -> state.withLostNodes(NodeLossChecks.lostNodes(facts)));
    return withPresentClusters(withLostNodes);
  }

  private static SafetyContext withPresentClusters(SafetyContext facts) {
    List<String> desired = ServerConfig.namespaceNames(facts.spec());
    SafetyContext remembered =
        withNamespaces(
            facts, histories(facts, desired, one -> PlacementTracker.withClusters(facts, one)));
    return inEachNamespace(remembered, PlacementTracker::withRecovery);
  }

  /**
   * Starts the history of a cluster that has records on PVCs, but has never been observed stable.
   * Clients can use such a cluster, for example while one pod stays Pending.
   *
   * <p>If the cluster was created again, its old PVCs may have records that the running servers
   * lack. The history then starts with the pods of all these PVCs, so that the loss is reported.
   */
  private static SafetyContext withFirstHistory(SafetyContext facts) {
    if (facts.observed().objects(ObjectKind.PERSISTENT_VOLUME_CLAIM).findAny().isEmpty()
        || NamespaceFacts.recordCounts(facts).values().stream().allMatch(count -> count == 0)) {
      return facts;
    }
    SortedMap<String, NamespaceHistory> assumed = AssumedHolders.onOlderPvcs(facts);
    if (!assumed.isEmpty()) {
      return withNamespaces(facts, assumed);
    }
    Optional<RequiredMembers> required = RequiredMembers.of(facts);
    return FormedCluster.settled(facts.observed())
        .filter(cluster -> required.isEmpty() || required.get().areAmong(cluster.pods()))
        .map(_ -> withPresentClusters(facts))
        .orElse(facts);
  }

  private static SafetyContext inEachNamespace(
      SafetyContext facts, BiFunction<SafetyContext, NamespaceRecords, NamespaceHistory> step) {
    return withNamespaces(
        facts, histories(facts, List.of(), records -> step.apply(facts, records)));
  }

  /**
   * Applies a step to each namespace of the history, and to these further ones. A namespace that no
   * pod has afterwards is left out.
   */
  private static SortedMap<String, NamespaceHistory> histories(
      SafetyContext facts,
      Collection<String> further,
      Function<NamespaceRecords, NamespaceHistory> step) {
    SortedMap<String, NamespaceHistory> all = new TreeMap<>();
    facts.records().all().forEach(records -> all.put(records.name(), step.apply(records)));
    NamespaceHistory none = NamespaceHistory.startingAt(facts.now());
    for (String name : further) {
      all.computeIfAbsent(
          name,
          _ ->
              step.apply(
                  new NamespaceRecords(facts.observed(), facts.operatorState(), name, none)));
    }
    all.values().removeIf(history -> history.stores().isEmpty());
    return all;
  }

  private static SafetyContext withNamespaces(
      SafetyContext facts, SortedMap<String, NamespaceHistory> namespaces) {
    return changed(facts, state -> state.withNamespaces(namespaces));
  }

  private static SafetyContext changed(SafetyContext facts, UnaryOperator<DisruptionState> change) {
    return facts.withOperatorState(facts.operatorState().withDisruption(change));
  }

  private static DisruptionState withoutRestoredPods(DisruptionState state, SafetyContext context) {
    return state.withPodsToRestore(
        state.podsToRestore().stream()
            .filter(pod -> context.topology().forPod(pod).isEmpty())
            .filter(pod -> state.lostNodes().containsKey(pod) || hasStore(state, pod))
            .toList());
  }

  /** A new pod that was never in a stable cluster is not a lost node, but it can have records. */
  private static boolean hasStore(DisruptionState state, String pod) {
    return state.namespaces().values().stream().anyMatch(one -> one.stores().containsKey(pod));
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
