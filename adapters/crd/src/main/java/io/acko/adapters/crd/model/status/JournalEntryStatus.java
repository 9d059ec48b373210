package io.acko.adapters.crd.model.status;

import static io.acko.domain.json.ImmutableSortedMap.mapValues;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.adapters.crd.model.spec.SchemaEnums;
import io.acko.domain.json.ApiEnum;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.RestartReason;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One disruption, which is a restart, removal or stop of pods by the operator. The entry is stored
 * before any pod stops, and stays until the disruption is complete.
 */
record JournalEntryStatus(
    @JsonPropertyDescription("Type of the disruption.")
        @SchemaFrom(type = SchemaEnums.DisruptionType.class)
        String type,
    @JsonPropertyDescription(
            "Recorded: the safety checks have passed once. Started: the pods have stopped. "
                + "Cancelled: the operator has cancelled the disruption, but a delayed API "
                + "request could still stop the pods.")
        @SchemaFrom(type = SchemaEnums.DisruptionStage.class)
        String stage,
    @JsonPropertyDescription("Reason for the restart.")
        @SchemaFrom(type = SchemaEnums.RestartReason.class)
        String reason,
    @JsonPropertyDescription("UIDs of the pods to restart or remove, by pod name.")
        Map<String, String> pods,
    @JsonPropertyDescription("Whether the pods were ready when the disruption was recorded.")
        boolean wasReady,
    @JsonPropertyDescription(
            "Cluster key that all Aerospike nodes reported when the disruption was recorded.")
        String clusterKey,
    @JsonPropertyDescription("Time at which the disruption was recorded.") Instant startTime,
    @JsonPropertyDescription("Name of the StatefulSet to scale down.") String statefulSet,
    @JsonPropertyDescription("Number of replicas of the StatefulSet before the scale-down.")
        @SchemaFrom(type = Integer.class)
        Optional<Integer> replicas,
    @JsonPropertyDescription("Number of records before the scale-down, by Aerospike namespace.")
        Map<String, Long> recordCounts,
    @JsonPropertyDescription("Present if the restarted pod is to return empty.")
        Optional<RefillPlanStatus> refill) {

  private static final String RESTART = "Restart";
  private static final String REPAIR = "Repair";
  private static final String SCALE_DOWN = "ScaleDown";
  private static final String HIBERNATION = "Hibernation";

  static JournalEntryStatus of(Disruption pending) {
    return switch (pending.type()) {
      case DisruptionType.Restart(var reason, var _) -> withType(RESTART, reason.text(), pending);
      case DisruptionType.Repair(var reason, var _) -> withType(REPAIR, reason.text(), pending);
      case DisruptionType.Hibernation _ -> withType(HIBERNATION, "", pending);
      case DisruptionType.ScaleDown _ -> withType(SCALE_DOWN, "", pending);
    };
  }

  private static JournalEntryStatus withType(String type, String reason, Disruption pending) {
    Optional<DisruptionType.ScaleDown> scaleDown =
        pending.type() instanceof DisruptionType.ScaleDown details
            ? Optional.of(details)
            : Optional.empty();
    return new JournalEntryStatus(
        type,
        pending.stage().text(),
        reason,
        mapValues(pending.pods(), Uid::text),
        pending.wasReady(),
        pending.clusterKey(),
        pending.startTime(),
        scaleDown.map(DisruptionType.ScaleDown::statefulSet).orElse(""),
        scaleDown.map(DisruptionType.ScaleDown::replicas),
        scaleDown.map(DisruptionType.ScaleDown::recordCounts).orElseGet(TreeMap::new),
        pending.refill().map(RefillPlanStatus::of));
  }

  /** Returns nothing for an unknown type or reason. The disruption must then be approved again. */
  Optional<Disruption> toDomain() {
    Optional<DisruptionType> parsed =
        switch (type) {
          case RESTART ->
              RestartReason.of(reason)
                  .map(
                      known ->
                          new DisruptionType.Restart(
                              known, refill.map(RefillPlanStatus::toDomain)));
          case REPAIR ->
              RestartReason.of(reason)
                  .map(
                      known ->
                          new DisruptionType.Repair(known, refill.map(RefillPlanStatus::toDomain)));
          case SCALE_DOWN -> Optional.of(scaleDownType());
          case HIBERNATION -> Optional.of(new DisruptionType.Hibernation());
          default -> Optional.empty();
        };
    Disruption.Stage reached =
        ApiEnum.parse(Disruption.Stage.values(), stage).orElse(Disruption.Stage.CANCELLED);
    return parsed.map(
        known ->
            new Disruption(
                known, mapValues(pods, Uid::new), wasReady, clusterKey, startTime, reached));
  }

  private DisruptionType.ScaleDown scaleDownType() {
    return new DisruptionType.ScaleDown(
        statefulSet, replicas.orElse(0), new TreeMap<>(recordCounts));
  }
}
