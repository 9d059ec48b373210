package io.acko.adapters.crd.model.status;

import static io.acko.domain.json.ImmutableSortedMap.mapValues;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.adapters.crd.model.spec.FreeForm;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Milestones;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * What the operator must remember for later reconciles. It is not part of the API. {@link
 * Milestones} explains the times and the flags.
 */
record InternalStatus(
    @JsonPropertyDescription(
            "The last valid spec. The operator uses it to protect the pods while the "
                + "current spec is not applied. Absent while it equals appliedSpec.")
        @SchemaFrom(type = FreeForm.class)
        Optional<JsonObject> acceptedSpec,
    @JsonPropertyDescription(
            "Aerospike nodes that have joined the cluster, by pod name. A pod that the operator restarts is absent until it has joined again.")
        Map<String, MemberStatus> members,
    @JsonPropertyDescription("State that the operator keeps to restart and remove pods safely.")
        Optional<DisruptionStatus> disruption,
    @JsonPropertyDescription("Time at which the cluster last became ready or unready.")
        Optional<Instant> readinessChangeTime,
    @JsonPropertyDescription("Start of the rolling restart that is in progress.")
        Optional<Instant> restartStartTime,
    @JsonPropertyDescription("Time since which no node has allowed migrations.")
        Optional<Instant> stallStartTime,
    @JsonPropertyDescription(
            "Time at which records may last have been lost. If no loss was reported, the "
                + "time at which the status was first written.")
        Optional<Instant> noLossSince,
    @JsonPropertyDescription("Whether spec.bootstrap has ended. Absent without that field.")
        Optional<Boolean> bootstrapEnded,
    @JsonPropertyDescription("Whether a ServiceMonitor or PrometheusRule may exist.")
        boolean hasMonitoringObjects,
    @JsonPropertyDescription(
            "True if acceptedSpec has failed on a pod or has not reached the StatefulSets. A deleted or scaled-down StatefulSet is then restored from status.appliedSpec.")
        Optional<Boolean> acceptedSpecFails) {
  static InternalStatus of(ClusterStatus status) {
    Milestones milestones = status.milestones();
    return new InternalStatus(
        status.acceptedSpec(),
        mapValues(status.members(), MemberStatus::of),
        DisruptionStatus.of(status.operatorState()),
        milestones.readinessChange(),
        milestones.restartStart(),
        milestones.stallStart(),
        milestones.noLossSince(),
        milestones.bootstrapEnded(),
        milestones.hasMonitoringObjects(),
        milestones.acceptedSpecFails() ? Optional.of(true) : Optional.empty());
  }

  Milestones toMilestones() {
    return new Milestones(
        readinessChangeTime,
        restartStartTime,
        stallStartTime,
        noLossSince,
        bootstrapEnded,
        hasMonitoringObjects,
        acceptedSpecFails.orElse(false));
  }
}
