package io.acko.adapters.crd.model.status;

import static io.acko.domain.json.ImmutableSortedMap.mapValues;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.json.ApiEnum;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.DynamicConfigRollout;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A dynamic configuration change, until every node has applied it or rolled it back. */
record DynamicConfigRolloutStatus(
    @JsonPropertyDescription("Hash that identifies the desired configuration.") String configHash,
    @JsonPropertyDescription("Stage of the change: Applying, Restoring or Restored.") String stage,
    @JsonPropertyDescription("Number of times the commands were sent in this stage.") int attempts,
    @JsonPropertyDescription("UIDs of the affected pods, by pod name.") Map<String, String> pods,
    @JsonPropertyDescription("Desired configuration hash, by pod name.")
        Map<String, String> desiredHashes,
    @JsonPropertyDescription("Values before the change, by pod name and set-config command.")
        Map<String, String> previousValues,
    @JsonPropertyDescription(
            "Changes that an Aerospike node did not apply after retries, by pod name.")
        Map<String, String> rejected,
    @JsonPropertyDescription("Time at which the change started.") Instant startTime) {

  /** Joins a pod name and a command to one map key. Neither contains a space. */
  private static final char SEPARATOR = ' ';

  static DynamicConfigRolloutStatus of(DynamicConfigRollout rollout) {
    Map<String, String> previous = new TreeMap<>();
    rollout
        .previousValues()
        .forEach(
            (pod, values) ->
                values.forEach((command, value) -> previous.put(pod + SEPARATOR + command, value)));
    return new DynamicConfigRolloutStatus(
        rollout.configHash(),
        rollout.stage().text(),
        rollout.attempts(),
        mapValues(rollout.pods(), Uid::text),
        rollout.desiredHashes(),
        previous,
        rollout.rejected(),
        rollout.startTime());
  }

  /** Returns nothing for an unknown stage. */
  Optional<DynamicConfigRollout> toDomain() {
    SortedMap<String, SortedMap<String, String>> previous = new TreeMap<>();
    previousValues.forEach(
        (key, value) -> {
          int end = key.indexOf(SEPARATOR);
          if (end > 0) {
            previous
                .computeIfAbsent(key.substring(0, end), _ -> new TreeMap<>())
                .put(key.substring(end + 1), value);
          }
        });
    return ApiEnum.parse(DynamicConfigRollout.Stage.values(), stage)
        .map(
            known ->
                new DynamicConfigRollout(
                    configHash,
                    known,
                    attempts,
                    mapValues(pods, Uid::new),
                    new TreeMap<>(desiredHashes),
                    previous,
                    new TreeMap<>(rejected),
                    startTime));
  }
}
