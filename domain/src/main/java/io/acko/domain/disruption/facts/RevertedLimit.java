package io.acko.domain.disruption.facts;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.info.GetConfigContext;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.capacity.NamespaceLimits;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.CapacitySetting;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.DynamicSetting;
import io.acko.domain.status.DynamicConfigChange;
import io.acko.domain.status.DynamicConfigStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A capacity limit, such as {@code stop-writes-used-pct}, that the operator has raised on a running
 * server for an edit that was then reverted.
 *
 * <p>If an edit raises a limit and also needs a restart, the operator first raises the limit on the
 * running server, because the restart may need the room. After a revert the pod no longer restarts,
 * so the operator has to set the limit back. The pod's status records what the operator has set, so
 * that a manual change is not set back.
 *
 * @param change the entry in the status of the pod
 * @param command the command that sets the limit back to the value in the spec
 * @param running the value that the server has now
 */
public record RevertedLimit(
    String pod, DynamicConfigChange change, SetConfigCommand command, long running) {

  /**
   * Returns the limits to set back, in the order of their commands. If the records would not fit
   * under the limits of the spec, the list is empty, and the status reports {@code ConfigDrift}.
   */
  public static List<RevertedLimit> toRestore(ObservedCluster observed, Instant now) {
    List<RevertedLimit> raised =
        observed.pods().stream()
            .flatMap(pod -> of(observed, pod).stream())
            .filter(limit -> limit.runs(limit.change.newValue()))
            .toList();
    if (raised.isEmpty()) {
      return List.of();
    }
    List<String> pods = raised.stream().map(RevertedLimit::pod).toList();
    boolean fits =
        CapacityFacts.of(SafetyContext.of(observed, observed.storedState(), now))
            .map(facts -> facts.cluster().withLimits(pods, facts::asSpecified).breaches().isEmpty())
            .is(true);
    return fits ? raised.reversed() : List.of();
  }

  /** Returns the entries of the pod's status whose limit has been set back. */
  public static List<DynamicConfigChange> restored(ObservedCluster observed, ObservedPod pod) {
    return of(observed, pod).stream()
        .filter(limit -> limit.runs(limit.change.oldValue()))
        .map(RevertedLimit::change)
        .toList();
  }

  private boolean runs(String value) {
    return value.equals(Long.toString(running));
  }

  private static List<RevertedLimit> of(ObservedCluster observed, ObservedPod pod) {
    List<DynamicConfigChange> changes =
        Optional.ofNullable(observed.status().pods().get(pod.name())).stream()
            .flatMap(status -> status.dynamicConfigChanges().stream())
            .filter(
                change ->
                    change.result() == DynamicConfigStatus.APPLIED
                        && !change.oldValue().equals(change.newValue()))
            .toList();
    Optional<Rack> rack = observed.spec().rack(pod.rack());
    if (changes.isEmpty()
        || rack.isEmpty()
        || !pod.runningHash()
            .equals(ServerConfig.of(observed.spec(), rack.get()).hash(observed.names()))) {
      return List.of();
    }
    return changes.stream()
        .flatMap(change -> of(observed, pod.name(), rack.get(), change).stream())
        .toList();
  }

  private static Optional<RevertedLimit> of(
      ObservedCluster observed, String pod, Rack rack, DynamicConfigChange change) {
    String name = change.path().substring(change.path().lastIndexOf('.') + 1);
    Optional<CapacitySetting> setting = CapacitySetting.named(name);
    if (setting.isEmpty()) {
      return Optional.empty();
    }
    for (var namespace :
        NamespaceLimits.blocks(observed.spec(), rack, observed.names()).entrySet()) {
      String specified = Long.toString(setting.get().in(namespace.getValue()));
      SetConfigCommand command =
          SetConfigCommand.of(new GetConfigContext.Namespace(namespace.getKey()), name, specified);
      if (specified.equals(change.oldValue())
          && DynamicSetting.of(command)
              .filter(one -> one.path().equals(change.path()))
              .isPresent()) {
        return observed
            .node(pod)
            .flatMap(AerospikeNodeInfo::namespaces)
            .known()
            .map(all -> all.get(namespace.getKey()))
            .map(reported -> reported.storage().settings().get(setting.get()))
            .map(running -> new RevertedLimit(pod, change, command, running));
      }
    }
    return Optional.empty();
  }
}
