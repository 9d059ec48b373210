package io.acko.adapters.simulation.scenario.sequence;

import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.PodBehavior;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.sequence.Event.Change;
import io.acko.domain.spec.Uid;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Makes a {@link Fault} happen to one pod, and ends that fault in time. */
final class FaultPlayer {
  /** The fault ends while the other servers are still copying the records of its pod. */
  private static final Duration SHORT = Duration.ofSeconds(25);

  private static final Duration LONG = Duration.ofMinutes(3);

  /** The control plane has noticed a dead machine by then, but has not removed its pod yet. */
  private static final Duration MACHINE_IS_GIVEN_UP = Duration.ofSeconds(45);

  /** {@code kubectl drain} retries at this interval. The user gives up after five minutes. */
  private static final Duration EVICTION_INTERVAL = Duration.ofSeconds(5);

  private static final int EVICTION_ATTEMPTS = 60;

  private final SimulationEnvironment env;
  private final ClusterUnderTest cluster;
  private final EventPlayer events;
  private final RecordsJudge records;
  private boolean isActive;

  FaultPlayer(
      SimulationEnvironment env,
      ClusterUnderTest cluster,
      EventPlayer events,
      RecordsJudge records) {
    this.env = env;
    this.cluster = cluster;
    this.events = events;
    this.records = records;
  }

  /** Returns the pods that a fault can hit now, in ascending order. */
  List<Integer> targets(Fault fault) {
    Change similar = fault == Fault.EMPTIED_VOLUME ? Change.EMPTY_VOLUME : Change.CRASH;
    return cluster.pods().stream().filter(pod -> events.canHit(similar, pod)).toList();
  }

  boolean isOver() {
    return !isActive;
  }

  void play(Fault fault, int pod, boolean isLong) {
    Duration length = isLong ? LONG : SHORT;
    switch (fault) {
      case CRASH -> events.play(Change.CRASH, List.of(pod));
      case CRASH_LOOP -> crashRepeatedly(pod, length);
      case DELETION -> events.deletePod(pod);
      case DRAIN -> drain(pod, length, EVICTION_ATTEMPTS);
      case EMPTIED_VOLUME -> events.play(Change.EMPTY_VOLUME, List.of(pod));
      case POWER_LOSS -> env.kubernetes().failNodeOf(kill(pod).key(), length);
      case REPLACED_MACHINE -> replaceMachine(pod);
      case REPLACED_MACHINE_AND_VOLUME -> replaceMachineAndVolume(pod);
    }
  }

  private void crashRepeatedly(int pod, Duration length) {
    StoredObject crashing = kill(pod);
    Instant end = env.engine().now().plus(length);
    env.kubernetes()
        .setPodBehavior(
            new PodBehavior() {
              @Override
              public boolean crashes(StoredObject other) {
                return other.uid().equals(crashing.uid()) && env.engine().now().isBefore(end);
              }

              @Override
              public boolean passesProbes(StoredObject other) {
                return true;
              }
            });
    env.kubernetes().crash(crashing.key());
  }

  private void drain(int pod, Duration length, int attempts) {
    isActive = attempts > 0;
    if (!isActive) {
      return;
    }
    if (!evict(pod)) {
      env.engine().after(EVICTION_INTERVAL, () -> drain(pod, length, attempts - 1));
      return;
    }
    cluster.setStopped(pod, true);
    env.engine()
        .after(
            length,
            () -> {
              cluster.setStopped(pod, false);
              isActive = false;
            });
  }

  private boolean evict(int pod) {
    EvictionApi api = new EvictionApi(env.kubernetes().store());
    return cluster
        .pod(pod)
        .map(object -> api.evict(StoreWriter.DRAIN, object.key(), WriteCondition.ANY))
        .filter(WriteResponse.Accepted.class::isInstance)
        .isPresent();
  }

  private void replaceMachine(int pod) {
    records.faultRemoves(pod);
    env.kubernetes().failNodeOf(kill(pod).key());
  }

  private void replaceMachineAndVolume(int pod) {
    StoredObject pvc = cluster.pvc(pod).orElseThrow();
    records.expectErasure(pvc, RecordsJudge.LOST_BY_FAULT);
    replaceMachine(pod);
    cluster.mesh().wipe(pvc.uid().text());
    env.engine().after(MACHINE_IS_GIVEN_UP, () -> env.user().delete(Kinds.PVC, pvc.key().name()));
  }

  /** Kills a server. The fault lasts until the pod has a server again, or is gone. */
  private StoredObject kill(int pod) {
    StoredObject object = cluster.pod(pod).orElseThrow();
    records.faultKills(pod);
    env.aerospike().kill(object.key());
    endWhenBackOrGone(pod, object.uid());
    return object;
  }

  private void endWhenBackOrGone(int pod, Uid uid) {
    isActive =
        cluster.runningServer(pod).isEmpty()
            && cluster.pod(pod).map(StoredObject::uid).equals(Optional.of(uid));
    cluster.setDown(pod, isActive);
    if (isActive) {
      env.engine().after(Duration.ofSeconds(1), () -> endWhenBackOrGone(pod, uid));
    }
  }
}
