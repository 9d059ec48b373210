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
        Optional<StableSnapshotStatus> lastStable,
    @JsonPropertyDescription("Nodes that have left since then, by the name of their pod.")
        Map<String, LostNodeStatus> lostNodes,
    @JsonPropertyDescription("The disruption that is announced or under way.")
        Optional<PendingDisruptionStatus> current,
    @JsonPropertyDescription("The removal that has begun and is not over.")
        Optional<PendingDisruptionStatus> scaleDown,
    @JsonPropertyDescription("A removal after which records were missing and that is undone.")
        Optional<ScaleDownRollbackStatus> scaleDownRollback,
    @JsonPropertyDescription("A change of running servers' settings that is not over.")
        Optional<DynamicConfigRolloutStatus> dynamicConfig,
    @JsonPropertyDescription("What the cluster was before it fell asleep, until it is awake again.")
        Optional<HibernationStatus> hibernation,
    @JsonPropertyDescription("Disruptions that were announced and given up, until revoked.")
        List<PendingDisruptionStatus> cancelled) {

  /** Returns nothing if there is nothing to store. */
  static Optional<DisruptionStatus> of(OperatorState stored) {
    if (stored.withOperation(Optional.empty()).equals(OperatorState.EMPTY)) {
      return Optional.empty();
    }
    DisruptionState state = stored.disruption();
    return Optional.of(
        new DisruptionStatus(
            state.lastStable().map(StableSnapshotStatus::of),
            StatusMaps.mapValues(state.lostNodes(), LostNodeStatus::of),
            state.current().map(PendingDisruptionStatus::of),
            state.scaleDown().map(PendingDisruptionStatus::ofScaleDown),
            state.scaleDownRollback().map(ScaleDownRollbackStatus::of),
            stored.dynamicConfig().map(DynamicConfigRolloutStatus::of),
            stored.hibernation().map(HibernationStatus::of),
            state.cancelled().stream().map(PendingDisruptionStatus::of).toList()));
  }

  OperatorState toDomain() {
    DisruptionState state =
        new DisruptionState(
            lastStable.map(StableSnapshotStatus::toDomain),
            StatusMaps.mapValues(lostNodes, LostNodeStatus::toDomain),
            current.flatMap(PendingDisruptionStatus::toDomain),
            scaleDown.flatMap(PendingDisruptionStatus::toScaleDown),
            scaleDownRollback.map(ScaleDownRollbackStatus::toDomain),
            cancelled.stream().flatMap(entry -> entry.toDomain().stream()).toList());
    return OperatorState.EMPTY
        .withDisruption(_ -> state)
        .withDynamicConfig(dynamicConfig.flatMap(DynamicConfigRolloutStatus::toDomain))
        .withHibernation(hibernation.map(HibernationStatus::toDomain));
  }
}
