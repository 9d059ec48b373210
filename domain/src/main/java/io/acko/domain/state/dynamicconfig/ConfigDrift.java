package io.acko.domain.state.dynamicconfig;

import io.acko.domain.failure.Reading;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.status.DynamicConfigRollout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A setting that a rollback still has to restore on one Aerospike node.
 *
 * <p>Before the operator changes settings on running nodes, it records their previous values. A
 * setting has drifted if its current value differs from the recorded value or is unknown.
 *
 * @param setting the setting with its previous value
 * @param actual the current value, if known
 */
public record ConfigDrift(String pod, DynamicSetting setting, Optional<String> actual) {

  /** Returns the drifted settings of a rollout. Pods that have been replaced are left out. */
  public static List<ConfigDrift> of(ObservedCluster observed, DynamicConfigRollout rollout) {
    List<ConfigDrift> drifts = new ArrayList<>();
    rollout
        .previousValues()
        .forEach(
            (pod, values) -> {
              if (isSame(observed, rollout, pod)) {
                values.entrySet().forEach(value -> of(observed, pod, value).ifPresent(drifts::add));
              }
            });
    return drifts;
  }

  /** Returns the settings that must be read to detect drift. */
  public static List<DynamicSetting> settings(DynamicConfigRollout rollout) {
    return rollout.previousValues().values().stream()
        .flatMap(values -> values.entrySet().stream())
        .flatMap(value -> setting(value).stream())
        .distinct()
        .toList();
  }

  /**
   * Returns whether the rollback applies to this pod. A pod that was replaced or already has the
   * new configuration hash is not rolled back.
   */
  private static boolean isSame(
      ObservedCluster observed, DynamicConfigRollout rollout, String pod) {
    return observed
        .pod(pod)
        .filter(one -> one.uid().equals(rollout.pods().get(pod)) && one.node().isPresent())
        .filter(one -> !one.revision().configHash().equals(rollout.desiredHashes().get(pod)))
        .isPresent();
  }

  private static Optional<ConfigDrift> of(
      ObservedCluster observed, String pod, Map.Entry<String, String> value) {
    Reading<String> reading = observed.aerospike().settings().of(pod, value.getKey());
    return reading.is(value.getValue())
        ? Optional.empty()
        : setting(value).map(setting -> new ConfigDrift(pod, setting, reading.known()));
  }

  /**
   * Parses a recorded value; empty for a replication factor. A factor is never rolled back, because
   * ReplicationFactorPolicy always sets the desired factor.
   */
  private static Optional<DynamicSetting> setting(Map.Entry<String, String> value) {
    return DynamicSetting.parse(value.getKey() + value.getValue())
        .filter(setting -> !setting.name().equals(ReplicationFactors.NAME));
  }

  public String text() {
    return pod
        + actual
            .map(value -> " has " + setting.displayName() + " " + value)
            .orElse(" has an unknown " + setting.displayName())
        + " instead of "
        + setting.value();
  }
}
