package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.status.HibernationState;
import java.time.Instant;
import java.util.Map;

/** The state of the cluster when hibernation started. */
record HibernationStatus(
    @JsonPropertyDescription("Number of replicas, by StatefulSet name.") Map<String, Long> replicas,
    @JsonPropertyDescription("UIDs of the pods that were ready, by pod name.")
        Map<String, String> pods,
    @JsonPropertyDescription("Time at which hibernation started.") Instant startTime) {

  static HibernationStatus of(HibernationState state) {
    return new HibernationStatus(
        StatusMaps.mapValues(state.replicas(), Integer::longValue),
        StatusMaps.fromUids(state.memberPods()),
        state.startTime());
  }

  HibernationState toDomain() {
    return new HibernationState(
        StatusMaps.mapValues(replicas, count -> Math.clamp(count, 0, Integer.MAX_VALUE)),
        StatusMaps.toUids(pods),
        startTime);
  }
}
