package io.acko.domain.state.topology;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.json.Timestamps;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.PersistedOperatorState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The StatefulSet of a rack.
 *
 * @param id the rack ID
 * @param rack the rack in the spec; empty if it was removed
 * @param target the desired number of pods
 * @param replicas its current {@code spec.replicas}
 * @param pods the pod names by ordinal
 * @param hibernatedReplicas the replica count to restore after hibernation; otherwise 0
 * @param stableReplicas the replica count that includes every pod that may have current records,
 *     without a pod that the operator is scaling down; 0 during hibernation
 */
public record RackStatefulSet(
    ObservedObject object,
    int id,
    Optional<Rack> rack,
    int target,
    int replicas,
    List<String> pods,
    int hibernatedReplicas,
    int stableReplicas) {

  public RackStatefulSet {
    pods = List.copyOf(pods);
  }

  static RackStatefulSet of(
      ObservedObject object,
      int id,
      Optional<Rack> desired,
      int target,
      PersistedOperatorState stored) {
    int replicas = number(object, "spec", "replicas").orElse(0);
    String name = object.ref().name();
    return new RackStatefulSet(
        object,
        id,
        desired,
        target,
        replicas,
        named(name, replicas),
        stored.hibernation().map(one -> one.replicasOf(name)).orElse(0),
        stored.hibernation().isPresent() ? 0 : stableReplicas(name, stored));
  }

  static int stableReplicas(String name, PersistedOperatorState stored) {
    int members = stored.disruption().replicasOf(name);
    for (Disruption entry : stored.journal().entries()) {
      if (entry.type() instanceof DisruptionType.ScaleDown(String set, int before, var _)
          && set.equals(name)) {
        members = Math.min(members, before - 1);
      }
    }
    return members;
  }

  public String name() {
    return object.ref().name();
  }

  /** Returns the number of pods above the desired count. */
  public int surplus() {
    return Math.max(0, replicas - target);
  }

  private static List<String> named(String set, int count) {
    List<String> pods = new ArrayList<>();
    for (int ordinal = 0; ordinal < count; ordinal++) {
      pods.add(set + "-" + ordinal);
    }
    return List.copyOf(pods);
  }

  /**
   * Returns the number of pods whose PVCs are in use. That includes hibernated pods, and members
   * that were scaled down manually. Those members count because no check has shown that the other
   * nodes have their records.
   */
  public int retainedReplicas() {
    return Math.max(replicas, Math.max(hibernatedReplicas, stableReplicas));
  }

  /** Returns the pod names by ordinal, up to {@link #retainedReplicas()}. */
  public List<String> retainedPods() {
    return named(name(), retainedReplicas());
  }

  /** Returns the names of its PVC templates. */
  public Stream<String> pvcTemplateNames() {
    return object
        .body()
        .objects("spec", "volumeClaimTemplates")
        .flatMap(template -> template.text("metadata", "name").stream());
  }

  /** Returns the pod that a scale-down removes next. */
  public String lastPod() {
    return name() + "-" + (replicas - 1);
  }

  /**
   * Returns the step that changes the replica count. The step fails if the StatefulSet has changed
   * since it was observed.
   */
  public WriteStep scaleTo(int count, String reason) {
    return new WriteStep.Scale(object.ref(), replicas, count, WritePrecondition.of(object), reason);
  }

  /**
   * Returns whether its pod template has the configuration hash and the pod spec hash that the spec
   * produces.
   */
  public boolean hasTemplateOf(ClusterResource resource) {
    ClusterSpec spec = resource.spec();
    JsonObject hashes =
        object.body().map("spec").map("template").map("metadata").map("annotations");
    Rack settings = resource.rack(id);
    return hashes.has(
            ObjectNames.CONFIG_HASH, ServerConfig.of(spec, settings).hash(resource.names()))
        && hashes.has(ObjectNames.POD_SPEC_HASH, PodSpecHash.digest(spec, settings));
  }

  /** Returns whether its controller has observed its latest generation. */
  public boolean isObserved() {
    return !object.terminating()
        && number(object, "metadata", "generation").orElse(0)
            <= number(object, "status", "observedGeneration").orElse(0);
  }

  private static Optional<Integer> number(ObservedObject object, String... path) {
    return object.body().at(path).flatMap(JsonValue::asInteger);
  }

  /**
   * Returns whether {@code kubectl rollout restart} was run on this StatefulSet after it created
   * the pod.
   */
  public boolean isAskedToRestart(ObservedPod pod) {
    return DesiredRevision.annotation(object.body(), "kubectl.kubernetes.io/restartedAt")
            .flatMap(Timestamps::parse)
            .flatMap(time -> pod.creationTime().filter(time::isAfter))
            .isPresent()
        && pod.rack() == id;
  }
}
