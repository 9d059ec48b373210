package io.acko.adapters.crd.model.status;

import static io.acko.domain.json.ImmutableSortedMap.mapValues;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.DeleteHistory;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.Journal;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Refill;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The state that the operator keeps in order to restart and remove pods safely. {@link
 * DisruptionState} explains most of the fields.
 *
 * <p>This record stores all of {@link PersistedOperatorState} except for the on-demand operation,
 * which is in {@code status.operationStatus}.
 */
record DisruptionStatus(
    @JsonPropertyDescription(
            "The last observation in which all Aerospike nodes formed one cluster without"
                + " migrations.")
        Optional<StableSnapshotStatus> lastStable,
    @JsonPropertyDescription("Where the records of each Aerospike namespace are, by its name.")
        Map<String, NamespaceHistoryStatus> namespaces,
    @JsonPropertyDescription(FirstFormatHistory.DESCRIPTION) Optional<StableSnapshotStatus> holders,
    @JsonPropertyDescription(
            "Aerospike nodes that have left the cluster since lastStable, by pod name.")
        Map<String, LostNodeStatus> lostNodes,
    @JsonPropertyDescription(
            "The unfinished restarts, removals and stops of pods, oldest first. An entry "
                + "stays until the cluster is stable. A cancelled entry stays until a delayed API "
                + "request can no longer stop its pods.")
        List<JournalEntryStatus> journal,
    @JsonPropertyDescription("A scale-down that was rolled back because records were missing.")
        Optional<ScaleDownRollbackStatus> scaleDownRollback,
    @JsonPropertyDescription(
            "Pods that a scale-down has removed, and that the operator is bringing back.")
        List<String> podsToRestore,
    @JsonPropertyDescription(
            "The dynamic configuration change that is in progress or was rolled back.")
        Optional<DynamicConfigRolloutStatus> dynamicConfig,
    @JsonPropertyDescription("State of the cluster before hibernation, kept until it has resumed.")
        Optional<HibernationStatus> hibernation,
    @JsonPropertyDescription(
            "Names of the pods that were still outdated after a restart, by pod UID.")
        Map<String, String> ineffectiveRestarts,
    @JsonPropertyDescription("The refill that is in progress or ended last.")
        Optional<RefillStatus> refill,
    @JsonPropertyDescription(
            "UIDs of the pods that have run out of free blocks and may lack writes, by namespace.")
        Map<String, List<String>> outOfBlocks,
    @JsonPropertyDescription(
            "Where deleted records may still be stored, and whether they may have returned.")
        Optional<DeleteHistoryStatus> deletes,
    @JsonPropertyDescription("The most recent possible loss of records, kept for 24 hours.")
        Optional<PossibleDataLossStatus> possibleDataLoss,
    @JsonPropertyDescription(
            "Time at which spec.size was last raised. A scale-down soon after it is delayed.")
        Optional<Instant> sizeIncreaseTime) {

  /** Returns nothing if there is nothing to store. */
  static Optional<DisruptionStatus> of(PersistedOperatorState stored) {
    if (stored.withOperation(Optional.empty()).equals(PersistedOperatorState.EMPTY)) {
      return Optional.empty();
    }
    DisruptionState state = stored.disruption();
    return Optional.of(
        new DisruptionStatus(
            state.lastStable().map(StableSnapshotStatus::of),
            mapValues(state.namespaces(), NamespaceHistoryStatus::of),
            /* holders= */ Optional.empty(),
            mapValues(state.lostNodes(), LostNodeStatus::of),
            state.journal().entries().stream().map(JournalEntryStatus::of).toList(),
            state.scaleDownRollback().map(ScaleDownRollbackStatus::of),
            state.podsToRestore(),
            stored.dynamicConfig().map(DynamicConfigRolloutStatus::of),
            stored.hibernation().map(HibernationStatus::of),
            state.ineffectiveRestarts(),
            state.refill().map(RefillStatus::of),
            mapValues(state.outOfBlocks(), pods -> pods.stream().map(Uid::text).toList()),
            DeleteHistoryStatus.of(state.deletes()),
            stored.possibleDataLoss().map(PossibleDataLossStatus::of),
            stored.sizeIncreaseTime()));
  }

  PersistedOperatorState toDomain() {
    Optional<Refill> lastRefill = refill.flatMap(RefillStatus::toDomain);
    DisruptionState state =
        new DisruptionState(
            lastStable.map(StableSnapshotStatus::toDomain),
            namespaces.isEmpty()
                ? new FirstFormatHistory(lastStable, holders, lastRefill).convert()
                : mapValues(namespaces, NamespaceHistoryStatus::toDomain),
            mapValues(lostNodes, LostNodeStatus::toDomain),
            new Journal(journal.stream().flatMap(entry -> entry.toDomain().stream()).toList()),
            scaleDownRollback.map(ScaleDownRollbackStatus::toDomain),
            podsToRestore,
            new TreeMap<>(ineffectiveRestarts),
            lastRefill,
            mapValues(outOfBlocks, pods -> pods.stream().map(Uid::new).toList()),
            deletes.map(DeleteHistoryStatus::toDomain).orElse(DeleteHistory.NONE));
    return PersistedOperatorState.EMPTY
        .withDisruption(_ -> state)
        .withDynamicConfig(dynamicConfig.flatMap(DynamicConfigRolloutStatus::toDomain))
        .withPossibleDataLoss(possibleDataLoss.map(PossibleDataLossStatus::toDomain))
        .withSizeIncreaseTime(sizeIncreaseTime)
        .withHibernation(hibernation.map(HibernationStatus::toDomain));
  }
}
