package io.acko.domain.disruption.facts;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.LocalPvcs;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.state.storage.SupersededStorage;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether a pod that is stopped comes back with its records of an Aerospike namespace. The
 * pod loses its records, for example, if the namespace is only in memory, if the data files change,
 * or if the PVC is deleted.
 */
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
    // A pod may run neither the applied nor the desired spec. The code below then compares its data
    // files with those of the desired spec. A restart that ends stalled migrations skips this: no
    // new spec is recorded as applied during a stall, so the comparison would block each further
    // increase of the storage.
    if (context.effect().endsStall()
        || context.pod(pod).filter(one -> runsKnownSpec(resource, one)).isPresent()) {
      return Optional.empty();
    }
    Optional<List<NamespaceStorage>> running =
        context.pod(pod).flatMap(one -> SupersededStorage.of(context.observed(), one));
    if (running.isEmpty()) {
      return Optional.of(
          "the new pod may not find them: the pod runs a configuration that is not recorded, so its data files are unknown");
    }
    Rack rack = resource.rack(context.pod(pod).orElseThrow().rack());
    List<NamespaceStorage> desired = NamespaceStorage.of(resource.spec(), rack, resource.names());
    return NamespaceStorage.named(running.get(), namespace)
        .flatMap(
            old ->
                NamespaceStorage.named(desired, namespace)
                    .map(old::lossOnChangeTo)
                    .orElse(Optional.of("was removed from the spec")))
        .map(cause -> "the namespace " + cause);
  }

  /** Returns why a planned restart from the applied spec to the desired spec loses the data. */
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
        .anyMatch(config -> config.hash(resource.names()).equals(pod.runningHash()));
  }

  /**
   * Returns the namespaces in which a pod loses its records in a planned restart, even if no refill
   * empties its storage.
   */
  public static Set<String> namespaces(SafetyContext context) {
    ClusterResource resource = context.observed().resource();
    return NonPersistentNamespaces.onPlannedRestart(
            resource.appliedSpec().orElse(context.spec()), context.spec(), resource.names())
        .keySet();
  }
}
