package io.acko.application.plan;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.diff.ConfigChangeSet;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.ConfigUpdate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How the configuration changes for a group of pods. The pods are in one rack and currently run the
 * same configuration.
 *
 * @param running how the configuration of these pods differs from the desired configuration. Empty
 *     if their configuration is unknown, because it matches neither the stored spec nor a spec in
 *     the status
 */
public record ConfigChangeImpact(int rack, List<String> pods, Optional<ConfigUpdate> running) {
  public ConfigChangeImpact {
    pods = List.copyOf(pods);
  }

  /** Returns the changes, if the running configuration is known. */
  public Optional<ConfigChangeSet> change() {
    return running.map(ConfigUpdate::change);
  }

  /** Returns whether the operator applies the change without a restart. */
  public boolean avoidsRestart() {
    return running.filter(ConfigUpdate::avoidsRestart).isPresent();
  }

  /**
   * Finds the pods that do not run the desired configuration, and groups them by rack and by the
   * change that they need.
   */
  public static List<ConfigChangeImpact> of(
      ClusterResource stored, ClusterSpec desired, List<ObservedPod> pods) {
    List<ConfigChangeImpact> all = new ArrayList<>();
    for (Rack rack : desired.racks()) {
      ServerConfig next = ServerConfig.of(desired, rack);
      List<ObservedPod> outdated =
          pods.stream()
              .filter(
                  pod ->
                      pod.rack() == rack.id()
                          && !pod.revision().configHash().equals(next.hash(stored.names())))
              .toList();
      Map<String, ConfigUpdate> updates = ConfigUpdate.of(stored, desired, rack, outdated);
      Map<Optional<ConfigUpdate>, List<String>> groups = new LinkedHashMap<>();
      for (ObservedPod pod : outdated) {
        Optional<ConfigUpdate> update =
            Optional.ofNullable(updates.get(pod.name()))
                .or(() -> fromStoredSpec(stored, pod, desired, next));
        groups.computeIfAbsent(update, _ -> new ArrayList<>()).add(pod.name());
      }
      groups.forEach((update, names) -> all.add(new ConfigChangeImpact(rack.id(), names, update)));
    }
    return all;
  }

  /**
   * Returns the change for a pod whose configuration is known only from the stored spec. The
   * preview can still read that spec, but the user's edit will overwrite it. The operator will then
   * not know which parameters differ, so it will restart the pod instead of changing them
   * dynamically.
   */
  private static Optional<ConfigUpdate> fromStoredSpec(
      ClusterResource stored, ObservedPod pod, ClusterSpec desired, ServerConfig next) {
    return stored
        .spec()
        .rack(pod.rack())
        .map(rack -> ServerConfig.of(stored.spec(), rack))
        .filter(config -> config.hash(stored.names()).equals(pod.revision().configHash()))
        .map(
            now ->
                new ConfigUpdate(
                    now.changeTo(next, stored.names(), desired), /* avoidsRestart= */ false));
  }
}
