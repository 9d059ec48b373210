package io.acko.domain.state.topology;

import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.status.HibernationState;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The StatefulSet of a rack.
 *
 * @param id of the rack
 * @param wanted the rack as the spec has it; absent when it is no longer listed
 * @param target how many pods it is to have
 * @param replicas how many pods it was told to have
 * @param pods their names, by ordinal
 * @param asleep how many it gets back when the cluster wakes; none while nothing sleeps
 */
public record RackStatefulSet(
    ObservedObject object,
    int id,
    Optional<Rack> wanted,
    int target,
    int replicas,
    List<String> pods,
    int asleep) {

  public RackStatefulSet {
    pods = List.copyOf(pods);
  }

  static RackStatefulSet of(
      ObservedObject object,
      int id,
      Optional<Rack> wanted,
      int target,
      Optional<HibernationState> sleep) {
    int replicas = number(object, "spec", "replicas").orElse(0);
    String name = object.ref().name();
    return new RackStatefulSet(
        object,
        id,
        wanted,
        target,
        replicas,
        named(name, replicas),
        sleep
            .map(one -> one.replicasOf(name))
            .orElseGet(() -> replicas == 0 ? written(object) : 0));
  }

  /** What a set that sleeps says itself: the status may be lost meanwhile. */
  private static int written(ObservedObject object) {
    return number(object, "metadata", "annotations", ObjectNames.ASLEEP).orElse(0);
  }

  public String name() {
    return object.ref().name();
  }

  /** How many pods it has more than it is to have. */
  public int surplus() {
    return Math.max(0, replicas - target);
  }

  private static List<String> named(String set, int count) {
    return IntStream.range(0, count).mapToObj(ordinal -> set + "-" + ordinal).toList();
  }

  /** How many pods it has, sleeping ones included: so many have claims that are in use. */
  public int held() {
    return Math.max(replicas, asleep);
  }

  /** The names of its pods by ordinal, sleeping ones included. */
  public List<String> heldPods() {
    return named(name(), held());
  }

  /** The pod that goes first when it shrinks. */
  public String lastPod() {
    return name() + "-" + (replicas - 1);
  }

  /** Whether its controller has taken note of what it was told last. */
  public boolean isSettled() {
    return !object.terminating()
        && number(object, "metadata", "generation").orElse(0)
            <= number(object, "status", "observedGeneration").orElse(0);
  }

  private static Optional<Integer> number(ObservedObject object, String... path) {
    return object.body().at(path).flatMap(JsonValue::asInteger);
  }
}
