package io.acko.domain.disruption.facts;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.LocalPvcs;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides whether the targets of a disruption return with the data of a namespace. */
public final class RestartDataLoss {
  private RestartDataLoss() {}

  /** Returns why the targets would not return with the data; empty if they would. */
  public static Optional<String> cause(SafetyContext context, String namespace) {
    return context.targetsReturn()
        ? context.targets().stream()
            .flatMap(pod -> cause(context, pod, namespace).stream())
            .findFirst()
        : Optional.of("the pod is removed");
  }

  private static Optional<String> cause(SafetyContext context, String pod, String namespace) {
    ClusterResource resource = context.observed().resource();
    Optional<String> bySpec = causeInSpec(resource, namespace);
    if (bySpec.isPresent()) {
      return bySpec;
    }
    if (!LocalPvcs.release(context.observed(), List.of(pod)).isEmpty()) {
      return Optional.of("deleteLocalStorageOnRestart deletes the PVC");
    }
    if (LostPods.replacesPvcs(context, pod)) {
      return Optional.of("replaceLostPodsAfter deletes the local PVC");
    }
    if (!ClusterPvcs.of(context.observed()).beingDeleted(pod).isEmpty()) {
      return Optional.of("a PVC of the pod is being deleted");
    }
    // No spec counts as applied during a stall, so each further enlargement would be blocked.
    return context.effect().endsStall()
            || context.pod(pod).filter(one -> runsKnownSpec(resource, one)).isPresent()
        ? Optional.empty()
        : Optional.of(
            "the new pod may not find them: the pod runs neither the last applied nor the desired"
                + " configuration, so its data files are unknown");
  }

  /** Returns why a planned restart from the applied spec to the desired one loses the data. */
  static Optional<String> causeInSpec(ClusterResource resource, String namespace) {
    ClusterSpec before = resource.appliedSpec().orElse(resource.spec());
    return Optional.ofNullable(
            NonPersistentNamespaces.causes(before, resource.names()).get(namespace))
        .or(
            () ->
                Optional.ofNullable(
                    NonPersistentNamespaces.onPlannedRestart(
                            before, resource.spec(), resource.names())
                        .get(namespace)))
        .map(cause -> "the namespace " + cause);
  }

  private static boolean runsKnownSpec(ClusterResource resource, ObservedPod pod) {
    return resource
        .desiredAndAppliedSpecs()
        .flatMap(spec -> spec.rack(pod.rack()).map(rack -> ServerConfig.of(spec, rack)).stream())
        .anyMatch(config -> config.hash().equals(pod.runningHash()));
  }

  /** Returns the namespaces that a restarted pod lacks even without a refill. */
  public static Set<String> namespaces(SafetyContext context) {
    ClusterResource resource = context.observed().resource();
    return NonPersistentNamespaces.onPlannedRestart(
            resource.appliedSpec().orElse(context.spec()), context.spec(), resource.names())
        .keySet();
  }
}
