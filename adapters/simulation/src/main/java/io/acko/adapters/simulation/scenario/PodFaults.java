package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.engine.decision.FaultScheduler.PlannedAction;
import io.acko.adapters.simulation.engine.decision.ScheduledAction;
import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.domain.spec.ObjectKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;

/**
 * Injects random failures of pods and Kubernetes nodes, always between two reconciles. Overlapping
 * failures would lose records regardless of the operator, so each fault waits for a stable cluster.
 * {@link #planConcurrent} turns that wait off.
 *
 * <p>A pod eviction may also happen during a change, because the PDB must refuse it if it is
 * unsafe. After another fault, however, the PDB may be outdated. The eviction then waits until the
 * PDB has been updated to block all evictions, or until the cluster is stable (ADR 0027).
 */
final class PodFaults {
  private static final Duration RETRY_DELAY = Duration.ofMillis(700);
  private static final Duration EVICT_AGAIN = Duration.ofSeconds(5);
  private static final Duration MAX_RECOVERY_TIME = Duration.ofMinutes(5);
  private static final Duration LONGEST_SILENCE = Duration.ofSeconds(90);

  private final SimulationEnvironment env;
  private final SimulationEngine engine;
  private final TrueClusterHealth health;
  private final ReconcileInProgress reconcileRun;
  private final RandomStream random;
  private final RandomStream hosts;

  /** The UIDs of the pods whose server currently does not respond. */
  private final Set<String> silent = new TreeSet<>();

  private boolean over;
  private boolean concurrent;

  /** True from a fault until the PDB is next updated to block all evictions. */
  private boolean unnoticed;

  /** When the last fault is assumed to have taken full effect. */
  private Instant recoveredAt = Instant.MIN;

  private boolean hostLost;

  private enum Kind {
    POD_DELETED,
    SERVER_CRASHED,
    HOST_LOST,
    SERVER_UNRESPONSIVE,
    POD_EVICTED
  }

  PodFaults(SimulationEnvironment env) {
    this.env = env;
    this.engine = env.engine();
    this.health = new TrueClusterHealth(env);
    this.random = engine.seed().stream("pod-faults");
    this.hosts = engine.seed().stream("host-outages");
    this.reconcileRun = new ReconcileInProgress(env.operator());
    env.aerospike().mute(pod -> silent.contains(pod.uid().text()));
    env.kubernetes().store().listen(change -> unnoticed = unnoticed && !closesBudget(change));
  }

  private static boolean closesBudget(StoreChange change) {
    return change.isOf(ObjectKind.POD_DISRUPTION_BUDGET.kind())
        && EvictionApi.blocksAll(change.after());
  }

  void plan(int count, Duration within) {
    env.faultScheduler().plan("pod faults", count, () -> drawn(within), this::inject);
  }

  /** Plans faults that do not wait for a stable cluster, so several nodes may fail at once. */
  void planConcurrent(int count, Duration within) {
    concurrent = true;
    plan(count, within);
  }

  private PlannedAction drawn(Duration within) {
    Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
    return new PlannedAction(kind.name(), random.between(Duration.ZERO, within));
  }

  void end() {
    over = true;
    silent.clear();
  }

  /** Whether all injected faults have taken full effect. */
  boolean haveTakenEffect() {
    return !engine.now().isBefore(recoveredAt);
  }

  /** Whether a fault may still be invisible in Kubernetes, which detects a lost host late. */
  boolean isAnyUndetected() {
    return hostLost && !haveTakenEffect();
  }

  private void inject(ScheduledAction scheduled) {
    if (over) {
      return;
    }
    Kind kind = Kind.valueOf(scheduled.name());
    // If true, this fault does not have to wait for a stable cluster.
    boolean guarded =
        (kind == Kind.POD_EVICTED ? !unnoticed : concurrent) && !env.user().pods().isEmpty();
    if (reconcileRun.isActive() || !(guarded || health.isHealthy())) {
      engine.after(RETRY_DELAY, () -> inject(scheduled));
      return;
    }
    StoredObject pod = TargetPod.pod(scheduled, env.user().pods(), random);
    if (kind == Kind.POD_EVICTED && !evict(pod)) {
      engine.after(EVICT_AGAIN, () -> inject(scheduled));
    } else {
      apply(scheduled, kind, pod);
    }
  }

  private boolean evict(StoredObject pod) {
    EvictionApi api = new EvictionApi(env.kubernetes().store());
    return !pod.terminating()
        && !(api.evict(StoreWriter.DRAIN, pod.key(), WriteCondition.ANY)
            instanceof WriteResponse.Rejected);
  }

  private void apply(ScheduledAction scheduled, Kind kind, StoredObject pod) {
    scheduled.markStarted();
    unnoticed = true;
    engine.addTrace("pod fault", kind.name(), pod.key().name());
    recoveredAt = engine.now().plus(MAX_RECOVERY_TIME);
    switch (kind) {
      case POD_EVICTED -> {} // Already evicted.
      case POD_DELETED -> env.user().delete(Kinds.POD, pod.key().name());
      case SERVER_CRASHED -> {
        env.aerospike().kill(pod.key());
        env.kubernetes().crash(pod.key());
      }
      case HOST_LOST -> {
        hostLost = true;
        loseHost(scheduled, pod);
      }
      case SERVER_UNRESPONSIVE -> {
        silent.add(pod.uid().text());
        Duration silence =
            scheduled.time("for", () -> random.between(Duration.ofSeconds(1), LONGEST_SILENCE));
        engine.after(silence, () -> silent.remove(pod.uid().text()));
      }
    }
  }

  /**
   * Fails the pod's Kubernetes node. The node stays down until the pod has been removed, reboots,
   * or only loses its connection to the API server while the Aerospike server keeps running.
   */
  private void loseHost(ScheduledAction scheduled, StoredObject pod) {
    Duration outage =
        scheduled.time(
            "returns after",
            () ->
                hosts.happens(0.5)
                    ? hosts.between(Duration.ofSeconds(1), Duration.ofMinutes(4))
                    : Duration.ZERO);
    if (outage.isZero()) {
      env.aerospike().kill(pod.key());
      env.kubernetes().failNodeOf(pod.key());
    } else if (outage.toSeconds() % 3 == 0) {
      // The duration selects this case, so that a replay needs no additional recorded value.
      env.kubernetes().cutOffKubeletOf(pod.key(), outage);
    } else {
      env.aerospike().kill(pod.key());
      env.kubernetes().failNodeOf(pod.key(), outage);
    }
  }
}
