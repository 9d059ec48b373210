package io.acko.domain.state.dynamicconfig;

import io.acko.domain.aerospike.config.ConflictResolution;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.CommitLevel;
import io.acko.domain.aerospike.info.GetConfigContext;
import io.acko.domain.aerospike.info.RunningConfig;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterSpec;
import java.util.List;

/**
 * A default of the operator that replaces a default of the server, and that the configuration file
 * of a running pod may lack.
 *
 * @param serverDefault the only value that is replaced. Any other value was chosen by a person
 */
public record NamespaceDefault(String namespace, String name, String serverDefault, String value) {

  /** Returns the default that makes a server acknowledge a write only with all its replicas. */
  public static NamespaceDefault commitAll(String namespace) {
    return new NamespaceDefault(namespace, CommitLevel.SETTING, CommitLevel.OFF, CommitLevel.ALL);
  }

  /** Returns the defaults that a takeover from the Go operator has added to the namespaces. */
  public static List<NamespaceDefault> addedByTakeover(ClusterSpec spec, ClusterDefaults defaults) {
    return ConflictResolution.addedByTakeover(spec, defaults).stream()
        .map(
            namespace ->
                new NamespaceDefault(
                    namespace,
                    ConflictResolution.SETTING,
                    ConflictResolution.BY_GENERATION,
                    ConflictResolution.BY_TIME))
        .toList();
  }

  /**
   * Returns whether the pod's server has yet to get the value. A setting that a rollout has applied
   * stays, because a restarted server would be sent that one again.
   */
  public boolean isDueOn(ObservedCluster observed, ObservedPod pod) {
    String section = RunningConfig.namespace(namespace);
    return !pod.terminating()
        && observed
            .node(pod.name())
            .map(node -> node.service().config().has(section, name, serverDefault))
            .is(true)
        && DynamicSetting.appliedTo(pod).stream()
            .filter(setting -> setting.context().equals(new GetConfigContext.Namespace(namespace)))
            .noneMatch(setting -> setting.name().equals(name));
  }

  /** Returns the command that sets the value on a running server. */
  public AdminCommand command() {
    return new AdminCommand.SetConfig(
        SetConfigCommand.of(new GetConfigContext.Namespace(namespace), name, value));
  }
}
