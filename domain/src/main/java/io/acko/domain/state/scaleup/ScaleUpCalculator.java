package io.acko.domain.state.scaleup;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.HibernationProgress;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * How many pods each rack may have now, growing only.
 *
 * <p>Growth waits for nobody's health, since a sick cluster may need the node. It waits for room: a
 * ninth node is never taken into a cluster of the Community Edition and calls itself well all the
 * same (8.1.2), so racks that replace others get their pods as the others lose theirs. And it waits
 * for claims of the same names to be gone, or to be allowed again.
 */
public final class ScaleUpCalculator {
  /** The largest cluster of the Community Edition. */
  public static final int MAX_NODES = 8;

  private ScaleUpCalculator() {}

  /** The replicas of each rack, in the order of the spec. */
  public static List<Integer> replicas(ObservedCluster observed) {
    return observed.resource().rests()
        ? observed.resource().spec().racks().stream()
            .map(rack -> resting(observed, rack.id()))
            .toList()
        : grown(observed);
  }

  /**
   * How many pods a set may have as it is: those it was told to have, or had before it slept. A
   * cluster wakes in the size in which it fell asleep, since who comes new could stand for one that
   * is not back.
   */
  public static int replicas(ObservedCluster observed, RackStatefulSet set) {
    return HibernationProgress.hasBegun(observed) ? set.replicas() : set.held();
  }

  /**
   * Whether an object is a StatefulSet that is to have more pods in a cluster that has sets
   * already: on a view that shows another as it was, or not at all, the eighth place would be given
   * twice (promise 4163).
   */
  public static boolean takesSharedRoom(
      ObservedCluster observed, ObjectRef ref, JsonObject wanted) {
    RackTopology formation = RackTopology.of(observed);
    return ref.kind() == ObjectKind.STATEFUL_SET
        && !formation.sets().isEmpty()
        && wanted.at("spec", "replicas").flatMap(JsonValue::asInteger).orElse(0)
            > formation.named(ref.name()).map(RackStatefulSet::replicas).orElse(0);
  }

  private static int resting(ObservedCluster observed, int rack) {
    boolean sleeps = observed.resource().status().ledger().hibernation().isPresent();
    return RackTopology.of(observed)
        .set(rack)
        .map(set -> replicas(observed, set))
        .orElseGet(() -> sleeps ? 0 : left(observed, rack));
  }

  /**
   * How many pods a set had that somebody deleted. They may run on without it ({@code kubectl
   * delete --cascade=orphan}), and one that comes in its place would stop all that it is not to
   * have.
   */
  private static int left(ObservedCluster observed, int rack) {
    String pod = observed.resource().names().statefulSet(rack).name() + "-";
    Set<String> known =
        observed
            .resource()
            .status()
            .ledger()
            .disruption()
            .lastStable()
            .map(calm -> calm.pods().keySet())
            .orElse(Collections.emptySortedSet());
    return IntStream.rangeClosed(1, MAX_NODES)
        .filter(count -> known.contains(pod + (count - 1)))
        .max()
        .orElse(0);
  }

  private static List<Integer> grown(ObservedCluster observed) {
    ClusterSpec spec = observed.resource().spec();
    RackTopology formation = RackTopology.of(observed);
    int room = MAX_NODES - taken(formation, observed);
    List<Integer> replicas = new ArrayList<>();
    for (int i = 0; i < spec.racks().size(); i++) {
      Optional<RackStatefulSet> set = formation.set(spec.racks().get(i).id());
      int running = set.map(RackStatefulSet::replicas).orElse(0);
      int left = set.isPresent() ? 0 : left(observed, spec.racks().get(i).id());
      int wanted = Math.max(spec.rackSizes().get(i), left);
      int more = Math.min(Math.max(0, wanted - running), Math.max(0, room));
      int made = unobstructed(observed, spec.racks().get(i), running, more);
      room -= made;
      replicas.add(running + made);
    }
    return replicas;
  }

  /** How many of so many more pods can be made before one would find a claim it may not have. */
  private static int unobstructed(ObservedCluster observed, Rack rack, int running, int more) {
    return IntStream.range(0, more)
        .filter(i -> StalePvcCheck.obstacle(observed, rack, running + i).isPresent())
        .findFirst()
        .orElse(more);
  }

  /** Pods told to be, and those told to go that have not gone yet. */
  private static int taken(RackTopology formation, ObservedCluster observed) {
    List<String> told = formation.pods();
    long going = observed.pods().stream().filter(pod -> !told.contains(pod.name())).count();
    return told.size() + (int) going;
  }
}
