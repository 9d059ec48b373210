package io.acko.adapters.crd.model.status;

import static io.acko.domain.json.ImmutableSortedMap.mapValues;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.spec.Uid;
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
        mapValues(state.replicas(), Integer::longValue),
        mapValues(state.memberPods(), Uid::text),
        state.startTime());
  }

  HibernationState toDomain() {
    return new HibernationState(
        mapValues(replicas, count -> Math.clamp(count, 0, Integer.MAX_VALUE)),
        mapValues(pods, Uid::new),
        startTime);
  }
}
