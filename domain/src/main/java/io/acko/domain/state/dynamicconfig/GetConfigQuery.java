package io.acko.domain.state.dynamicconfig;

import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.status.DynamicConfigRollout;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The settings and nodes to read with {@code get-config} before a dynamic change is evaluated.
 *
 * @param settings the settings to read; the desired values in them are ignored
 */
public record GetConfigQuery(List<AerospikeEndpoint> nodes, List<DynamicSetting> settings) {
  public GetConfigQuery {
    nodes = List.copyOf(nodes);
    settings = List.copyOf(settings);
  }

  /** Returns the query; empty unless a dynamic change is planned or in progress. */
  public static Optional<GetConfigQuery> of(ObservedCluster observed) {
    Optional<DynamicConfigPlan> plan = DynamicConfigPlan.of(observed);
    Optional<DynamicConfigRollout> rollout = observed.storedState().dynamicConfig();
    List<DynamicSetting> settings = new ArrayList<>();
    plan.ifPresent(
        desired ->
            desired.targets().values().forEach(target -> settings.addAll(target.settings())));
    rollout.ifPresent(begun -> settings.addAll(ConfigDrift.settings(begun)));
    Set<String> pods = new LinkedHashSet<>();
    plan.ifPresent(desired -> pods.addAll(desired.targets().keySet()));
    rollout.ifPresent(begun -> pods.addAll(begun.pods().keySet()));
    List<AerospikeEndpoint> nodes =
        observed.servers().stream().filter(node -> pods.contains(node.pod())).toList();
    return settings.isEmpty() || nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(new GetConfigQuery(nodes, settings));
  }
}
