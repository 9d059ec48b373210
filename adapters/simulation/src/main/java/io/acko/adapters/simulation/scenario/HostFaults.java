package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.kubernetes.Actor;
import io.acko.adapters.simulation.kubernetes.Evictions;
import io.acko.adapters.simulation.kubernetes.Expectation;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.world.World;
import java.time.Duration;
import java.time.Instant;

/** What befalls the host of a pod, or all hosts. */
final class HostFaults {
  private static final Duration LONGEST_LOSS = Duration.ofMinutes(5);

  /** Until servers have found one another again, or missed one. */
  private static final Duration NOTICED = Duration.ofSeconds(10);

  private final Stage stage;
  private final World world;
  private Instant shown = Instant.MIN;

  HostFaults(Stage stage) {
    this.stage = stage;
    this.world = stage.world();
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
    var _ = new Evictions(stage.kubernetes().store()).evict(Actor.USER, pod.key(), Expectation.ANY);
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
    if (pod.spec().list("volumes").maps().stream()
        .allMatch(volume -> volume.get("persistentVolumeClaim").isEmpty())) {
      stage.fabric().outlive(pod, span);
    }
    stage.kubernetes().store().finish(Actor.USER, pod.key(), pod.uid());
  }

  /** No host takes a pod, as when all are full or tainted. */
  void leaveNoRoom(Duration span) {
    showsWithin(span);
    for (String host : stage.kubernetes().openHosts()) {
      stage.kubernetes().cordon(host, true);
      world.after(span, () -> stage.kubernetes().cordon(host, false));
    }
  }

  private void showsWithin(Duration time) {
    Instant then = world.now().plus(time);
    shown = then.isAfter(shown) ? then : shown;
  }
}
