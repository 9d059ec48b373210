package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.OperatorState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The stored {@link OperatorState}, except for the on-demand operation, which has its own field.
 */
record DisruptionStatus(
    @JsonPropertyDescription("The last time all servers were seen as one cluster at rest.")
        Optional<StableSnapshotStatus> calm,
    @JsonPropertyDescription("Nodes that have left since then, by the name of their pod.")
        Map<String, LostNodeStatus> lost,
    @JsonPropertyDescription("The disruption that is announced or under way.")
        Optional<PendingDisruptionStatus> undertaking,
    @JsonPropertyDescription("The removal that has begun and is not over.")
        Optional<PendingDisruptionStatus> departure,
    @JsonPropertyDescription("A removal after which records were missing and that is undone.")
        Optional<ScaleDownRollbackStatus> putBack,
    @JsonPropertyDescription("A change of running servers' settings that is not over.")
        Optional<DynamicConfigRolloutStatus> liveConfig,
    @JsonPropertyDescription("What the cluster was before it fell asleep, until it is awake again.")
        Optional<HibernationStatus> sleep,
    @JsonPropertyDescription("Disruptions that were announced and given up, until revoked.")
        List<PendingDisruptionStatus> withdrawn) {

  /** Returns nothing if there is nothing to store. */
  static Optional<DisruptionStatus> of(OperatorState ledger) {
    if (ledger.withOperation(Optional.empty()).equals(OperatorState.EMPTY)) {
      return Optional.empty();
    }
    DisruptionState state = ledger.disruption();
    return Optional.of(
        new DisruptionStatus(
            state.lastStable().map(StableSnapshotStatus::of),
            StatusMaps.mapValues(state.lostNodes(), LostNodeStatus::of),
            state.current().map(PendingDisruptionStatus::of),
            state.scaleDown().map(PendingDisruptionStatus::ofScaleDown),
            state.scaleDownRollback().map(ScaleDownRollbackStatus::of),
            ledger.dynamicConfig().map(DynamicConfigRolloutStatus::of),
            ledger.hibernation().map(HibernationStatus::of),
            state.cancelled().stream().map(PendingDisruptionStatus::of).toList()));
  }

  OperatorState toDomain() {
    DisruptionState state =
        new DisruptionState(
            calm.map(StableSnapshotStatus::toDomain),
            StatusMaps.mapValues(lost, LostNodeStatus::toDomain),
            undertaking.flatMap(PendingDisruptionStatus::toDomain),
            departure.flatMap(PendingDisruptionStatus::toScaleDown),
            putBack.map(ScaleDownRollbackStatus::toDomain),
            withdrawn.stream().flatMap(cancelled -> cancelled.toDomain().stream()).toList());
    return OperatorState.EMPTY
        .withDisruption(_ -> state)
        .withDynamicConfig(liveConfig.flatMap(DynamicConfigRolloutStatus::toDomain))
        .withHibernation(sleep.map(HibernationStatus::toDomain));
  }
}
