package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.decision.FaultScheduler.PlannedAction;
import io.acko.adapters.simulation.engine.decision.ScheduledAction;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.spec.ClusterSpec;
import java.time.Duration;
import java.util.List;

/**
 * Stops several pods of a cluster on PVCs at once, so that some records have no running copy.
 *
 * <p>The {@code FaultScheduler} records the random values that pass through it, so that a failing
 * run can be replayed and simplified.
 */
final class MultiPodOutages {
  private static final double SHARE_OF_RUNS = 0.4;

  /**
   * Long enough for the operator to observe a new cluster. If the outage came earlier, the oracles
   * would excuse its damage.
   */
  private static final Duration OBSERVATION_TIME = Duration.ofSeconds(70);

  private static final Duration LONGEST_OUTAGE = Duration.ofMinutes(1);

  private final SimulationEnvironment env;
  private final NodeFaults machines;
  private final RandomStream random;
  private boolean over;

  private enum Kind {
    /**
     * All pods are deleted. They return at different times, because each has a random start delay.
     */
    ALL_PODS_DELETED,
    TWO_PODS_DOWN,
    SCALE_UP_WHILE_DOWN,
    PVC_DELETED_WHILE_DOWN
  }

  MultiPodOutages(SimulationEnvironment env) {
    this.env = env;
    this.machines = new NodeFaults(env);
    this.random = env.engine().seed().stream("multi-pod-outages");
  }

  /**
   * Schedules one outage in some of the runs on PVCs. Call it before other faults begin, because it
   * first lets the operator observe the cluster.
   */
  void plan(Duration within) {
    boolean chosen = env.user().spec().hasPvcs() && random.happens(SHARE_OF_RUNS);
    if (env.faultScheduler().flag("cluster", "idle before faults", chosen)) {
      env.engine().run(OBSERVATION_TIME);
    }
    env.faultScheduler().plan("outages", chosen ? 1 : 0, () -> drawn(within), this::inject);
  }

  /** Waits until the stopped pods can run again. */
  void finish() {
    over = true;
    env.engine().runUntil(machines::haveTakenEffect, LONGEST_OUTAGE.multipliedBy(2));
  }

  private PlannedAction drawn(Duration within) {
    Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
    return new PlannedAction(kind.name(), random.between(Duration.ZERO, within));
  }

  private void inject(ScheduledAction scheduled) {
    List<StoredObject> pods = env.user().pods();
    if (over
        || pods.size() < 2
        || env.user().cluster().map(StoredObject::terminating).orElse(true)) {
      return;
    }
    scheduled.markStarted();
    env.engine().addTrace("outage", scheduled.name(), "");
    StoredObject first = TargetPod.pod(scheduled, pods, random);
    StoredObject second = pods.get((pods.indexOf(first) + 1) % pods.size());
    switch (Kind.valueOf(scheduled.name())) {
      case ALL_PODS_DELETED -> pods.forEach(this::delete);
      case TWO_PODS_DOWN -> stop(scheduled, first, second);
      case SCALE_UP_WHILE_DOWN -> {
        stop(scheduled, first, second);
        SpecBuilder spec = env.user().spec();
        spec.size(Math.min(ClusterSpec.MAX_SIZE, spec.size() + 1));
        env.user().applySpec();
      }
      case PVC_DELETED_WHILE_DOWN -> {
        stop(scheduled, first);
        second.pvcNames().forEach(pvc -> env.user().delete(Kinds.PVC, pvc));
        delete(second);
      }
    }
  }

  private void stop(ScheduledAction scheduled, StoredObject... pods) {
    for (StoredObject pod : pods) {
      machines.reboot(
          pod,
          scheduled.time(
              pod.key().name() + " for",
              () -> random.between(Duration.ofSeconds(1), LONGEST_OUTAGE)));
    }
  }

  private void delete(StoredObject pod) {
    env.user().delete(Kinds.POD, pod.key().name());
  }
}
