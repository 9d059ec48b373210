package io.acko.domain.disruption.facts;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.diff.ExpectedConfig;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AppliedSettings;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.DynamicSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A setting that the operator has changed on a running server for an edit that was then reverted.
 *
 * <p>If an edit needs a restart, the operator first sets the values that the restart depends on,
 * such as a higher {@code stop-writes-used-pct}. After a revert the pod no longer restarts, so the
 * operator has to set those values back. The pod's {@link AppliedSettings} record what the operator
 * has set, so that a manual change is not set back.
 *
 * @param specified the setting with the value of the spec
 * @param isInEffect whether the server still has the value of the reverted edit
 */
public record RevertedSetting(ObservedPod pod, DynamicSetting specified, boolean isInEffect) {

  /**
   * Returns the settings to set back, in the order of their commands. If the records would not fit
   * under the limits of the spec, the list is empty, and the status reports {@code ConfigDrift}.
   */
  public static List<RevertedSetting> toRestore(SafetyContext context) {
    List<RevertedSetting> reverted =
        of(context.observed()).stream().filter(RevertedSetting::isInEffect).toList();
    if (reverted.isEmpty()) {
      return List.of();
    }
    List<String> pods = reverted.stream().map(setting -> setting.pod.name()).toList();
    boolean fits =
        CapacityFacts.of(context.withStoredState())
            .map(facts -> facts.cluster().withLimits(pods, facts::asSpecified).breaches().isEmpty())
            .is(true);
    return fits ? reverted.reversed() : List.of();
  }

  /**
   * Returns the applied settings that differ from the spec, in the pods that need no restart for
   * that spec. A server that has just restarted is left out until it has its applied settings.
   */
  public static List<RevertedSetting> of(ObservedCluster observed) {
    List<RevertedSetting> reverted = new ArrayList<>();
    for (Rack rack : observed.spec().racks()) {
      List<ObservedPod> changed =
          observed.pods().stream()
              .filter(pod -> pod.rack() == rack.id() && !pod.hasRestartedSinceItsSettings())
              .filter(pod -> !DynamicSetting.appliedTo(pod).isEmpty())
              .toList();
      if (changed.isEmpty()) {
        continue;
      }
      ServerConfig config = ServerConfig.of(observed.spec(), rack);
      String hash = config.hash(observed.names());
      ExpectedConfig expected = config.expected(observed.names(), observed.spec());
      changed.stream()
          .filter(pod -> pod.runningHash().equals(hash))
          .forEach(pod -> reverted.addAll(of(observed, pod, expected)));
    }
    return reverted;
  }

  private static List<RevertedSetting> of(
      ObservedCluster observed, ObservedPod pod, ExpectedConfig expected) {
    List<RevertedSetting> reverted = new ArrayList<>();
    for (DynamicSetting applied : DynamicSetting.appliedTo(pod)) {
      Optional<DynamicSetting> specified = applied.withValueOf(expected);
      Reading<String> running =
          observed.node(pod.name()).flatMap(node -> applied.in(node.service().config()));
      if (specified.isPresent()
          && !specified.get().equals(applied)
          && running.known().isPresent()) {
        reverted.add(new RevertedSetting(pod, specified.get(), running.is(applied.value())));
      }
    }
    return reverted;
  }
}
