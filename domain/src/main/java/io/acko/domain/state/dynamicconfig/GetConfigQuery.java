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
 * Which settings of which servers have to be read before anything can be said of a change.
 *
 * @param settings with whatever value
 */
public record GetConfigQuery(List<AerospikeEndpoint> nodes, List<DynamicSetting> settings) {
  public GetConfigQuery {
    nodes = List.copyOf(nodes);
    settings = List.copyOf(settings);
  }

  /** Nothing, unless settings of running servers are to change or have been changed. */
  public static Optional<GetConfigQuery> of(ObservedCluster observed) {
    Optional<DynamicConfigPlan> plan = DynamicConfigPlan.of(observed);
    Optional<DynamicConfigRollout> trial = observed.resource().status().ledger().dynamicConfig();
    List<DynamicSetting> settings = new ArrayList<>();
    plan.ifPresent(
        wanted -> wanted.targets().values().forEach(target -> settings.addAll(target.settings())));
    trial.ifPresent(begun -> settings.addAll(ConfigDrift.settings(begun)));
    Set<String> pods = new LinkedHashSet<>();
    plan.ifPresent(wanted -> pods.addAll(wanted.targets().keySet()));
    trial.ifPresent(begun -> pods.addAll(begun.servers().keySet()));
    List<AerospikeEndpoint> nodes =
        observed.servers().stream().filter(node -> pods.contains(node.pod())).toList();
    return settings.isEmpty() || nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(new GetConfigQuery(nodes, settings));
  }
}
