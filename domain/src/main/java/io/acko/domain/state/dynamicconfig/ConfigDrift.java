package io.acko.domain.state.dynamicconfig;

import io.acko.domain.aerospike.diff.SetConfigCommand;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.status.DynamicConfigRollout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A server that has another value than it had before a trial, or leaves open what it has.
 *
 * @param setting with the value that it had
 * @param has what it has now, if that is known
 */
public record ConfigDrift(String pod, DynamicSetting setting, Optional<String> has) {

  /** Every drift of the servers that were tried and still run in the same pods. */
  public static List<ConfigDrift> of(ObservedCluster observed, DynamicConfigRollout trial) {
    List<ConfigDrift> drifts = new ArrayList<>();
    trial
        .before()
        .forEach(
            (pod, values) -> {
              if (isSame(observed, trial, pod)) {
                values.entrySet().forEach(value -> of(observed, pod, value).ifPresent(drifts::add));
              }
            });
    return drifts;
  }

  /** What there is to read to know of any. */
  public static List<DynamicSetting> settings(DynamicConfigRollout trial) {
    return trial.before().values().stream()
        .flatMap(values -> values.entrySet().stream())
        .flatMap(value -> setting(value).stream())
        .distinct()
        .toList();
  }

  /** A pod that is recorded to have what was wanted is done with. */
  private static boolean isSame(ObservedCluster observed, DynamicConfigRollout trial, String pod) {
    return observed
        .pod(pod)
        .filter(one -> one.uid().equals(trial.servers().get(pod)) && one.node().isPresent())
        .filter(one -> !one.revision().configHash().equals(trial.wanted().get(pod)))
        .isPresent();
  }

  private static Optional<ConfigDrift> of(
      ObservedCluster observed, String pod, Map.Entry<String, String> value) {
    Reading<String> reading = observed.aerospike().settings().of(pod, value.getKey());
    return reading.is(value.getValue())
        ? Optional.empty()
        : setting(value).map(setting -> new ConfigDrift(pod, setting, reading.known()));
  }

  /** No replication factor is taken back: servers are always told the wanted one first. */
  private static Optional<DynamicSetting> setting(Map.Entry<String, String> value) {
    return DynamicSetting.of(new SetConfigCommand(value.getKey() + value.getValue()))
        .filter(setting -> !setting.name().equals(ReplicationFactors.NAME));
  }

  public String text() {
    return pod
        + has.map(value -> " has " + setting.words() + " " + value)
            .orElse(" leaves open its " + setting.words())
        + " instead of "
        + setting.value();
  }
}
