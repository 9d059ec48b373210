package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.World;
import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What befalls the host of a pod, or what all pods need to start. */
final class NodeFaults {
  private static final Duration LONGEST_LOSS = Duration.ofMinutes(5);

  /** Until servers have found one another again, or missed one. */
  private static final Duration NOTICED = Duration.ofSeconds(10);

  private final SimulationEnvironment stage;
  private final World world;
  private final Map<String, Instant> quotas = new TreeMap<>();
  private Instant shown = Instant.MIN;

  NodeFaults(SimulationEnvironment stage) {
    this.stage = stage;
    this.world = stage.world();
    stage.kubernetes().store().admit((by, key, _) -> overQuota(by, key));
  }

  /** Whether what has gone wrong has also shown by now. */
  boolean haveShown() {
    return !world.now().isBefore(shown);
  }

  void lose(StoredObject pod) {
    showsWithin(LONGEST_LOSS);
    stage.fabric().kill(pod.key());
    stage.kubernetes().loseHostOf(pod.key());
  }

  void drain(StoredObject pod) {
    var _ =
        new EvictionApi(stage.kubernetes().store())
            .evict(StoreWriter.USER, pod.key(), WriteCondition.ANY);
  }

  /** Its server hears no other; Kubernetes, the operator and clients still reach it. */
  void cutOff(StoredObject pod, Duration span) {
    showsWithin(span.plus(NOTICED));
    long until = world.now().plus(span).toEpochMilli();
    stage.fabric().server(pod.key()).ifPresent(one -> stage.fabric().mesh().cutOff(one, until));
  }

  /**
   * The object goes at once and its server later, so that two have one node id. With a claim the
   * second could not start before the first has let go of it.
   */
  void deleteByForce(StoredObject pod, Duration span) {
    showsWithin(span.plus(NOTICED));
    if (pod.claims().isEmpty()) {
      stage.fabric().outlive(pod, span);
    }
    stage.kubernetes().store().finish(StoreWriter.USER, pod.key(), pod.uid());
  }

  /** Every host has no more than this to give. */
  void leaveRoom(NodeCapacity room, Duration span) {
    showsWithin(span);
    for (String host : stage.kubernetes().openHosts()) {
      stage.kubernetes().room(host, room);
      world.after(span, () -> stage.kubernetes().room(host, NodeCapacity.AMPLE));
    }
  }

  void delayVolumes(Duration span) {
    showsWithin(span.multipliedBy(2));
    stage.kubernetes().delayVolumesBy(span);
    world.after(span, () -> stage.kubernetes().delayVolumesBy(Duration.ZERO));
  }

  /** A quota appears that allows no further object of a kind, but to the user. */
  void exhaustQuota(String kind, Duration span) {
    showsWithin(span.plus(NOTICED));
    quotas.put(kind, world.now().plus(span));
  }

  private Optional<WriteResponse.Rejected> overQuota(StoreWriter by, ObjectKey key) {
    boolean over =
        by != StoreWriter.USER
            && world.now().isBefore(quotas.getOrDefault(key.kind(), Instant.MIN))
            && stage.kubernetes().store().get(key).isEmpty();
    return over
        ? Optional.of(WriteResponse.Rejected.because(403, "Forbidden", "exceeded quota"))
        : Optional.empty();
  }

  void skew(StoredObject pod, Duration ahead) {
    stage.fabric().server(pod.key()).ifPresent(server -> server.skew(ahead));
  }

  private void showsWithin(Duration time) {
    Instant then = world.now().plus(time);
    shown = then.isAfter(shown) ? then : shown;
  }
}
