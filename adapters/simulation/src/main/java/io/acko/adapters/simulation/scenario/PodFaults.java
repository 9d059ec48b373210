package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.World;
import io.acko.adapters.simulation.engine.decision.FaultScheduler.Planned;
import io.acko.adapters.simulation.engine.decision.ScheduledAction;
import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ObjectKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Injects random pod and Kubernetes node failures, one at a time and only into a stable cluster
 * between reconciles. More would lose records regardless of the operator.
 *
 * <p>Evictions rely on the PDB instead and may happen during a change. After a fault they wait
 * until the operator has updated the PDB (ADR 0027).
 */
final class PodFaults {
  private static final Duration AGAIN = Duration.ofMillis(700);
  private static final Duration EVICT_AGAIN = Duration.ofSeconds(5);
  private static final Duration MAX_RECOVERY_TIME = Duration.ofMinutes(5);
  private static final Duration LONGEST_SILENCE = Duration.ofSeconds(90);

  private final SimulationEnvironment stage;
  private final World world;
  private final TrueClusterHealth wholeness;
  private final ReconcileInProgress pass;
  private final RandomStream chance;
  private final Set<String> silent = new TreeSet<>();
  private boolean over;
  private boolean unnoticed;
  private Instant recoveredAt = Instant.MIN;

  private enum Kind {
    POD_DELETED,
    SERVER_CRASHED,
    HOST_LOST,
    SERVER_UNRESPONSIVE,
    POD_EVICTED
  }

  PodFaults(SimulationEnvironment stage) {
    this.stage = stage;
    this.world = stage.world();
    this.wholeness = new TrueClusterHealth(stage);
    this.chance = world.seed().stream("mishaps");
    this.pass = new ReconcileInProgress(stage.operator());
    stage.fabric().mute(pod -> silent.contains(pod.uid().text()));
    stage.kubernetes().store().listen(change -> unnoticed = unnoticed && !closesBudget(change));
  }

  private static boolean closesBudget(StoreChange change) {
    return change.isOf(ObjectKind.POD_DISRUPTION_BUDGET.kind())
        && change.after().spec().get("maxUnavailable").equals(Optional.of(JsonValue.of(0)));
  }

  void plan(int count, Duration within) {
    stage.decider().plan("pod faults", count, () -> drawn(within), this::strike);
  }

  private Planned drawn(Duration within) {
    Kind kind = Kind.values()[chance.below(Kind.values().length)];
    return new Planned(kind.name(), chance.between(Duration.ZERO, within));
  }

  void end() {
    over = true;
    silent.clear();
  }

  /**
   * Whether all injected faults have taken full effect.
   */
  boolean haveShown() {
    return !world.now().isBefore(recoveredAt);
  }

  private void strike(ScheduledAction turn) {
    if (over) {
      return;
    }
    Kind kind = Kind.valueOf(turn.what());
    boolean guarded = kind == Kind.POD_EVICTED && !unnoticed && !stage.user().pods().isEmpty();
    if (pass.holds() || !(guarded || wholeness.holds())) {
      world.after(AGAIN, () -> strike(turn));
      return;
    }
    StoredObject pod = TargetPod.pod(turn, stage.user().pods(), chance);
    if (kind == Kind.POD_EVICTED && !evict(pod)) {
      world.after(EVICT_AGAIN, () -> strike(turn));
    } else {
      apply(turn, kind, pod);
    }
  }

  private boolean evict(StoredObject pod) {
    EvictionApi api = new EvictionApi(stage.kubernetes().store());
    return !pod.terminating()
        && !(api.evict(StoreWriter.USER, pod.key(), WriteCondition.ANY)
            instanceof WriteResponse.Rejected);
  }

  private void apply(ScheduledAction turn, Kind kind, StoredObject pod) {
    turn.begins();
    unnoticed = true;
    world.note("pod fault", kind.name(), pod.key().name());
    recoveredAt = world.now().plus(MAX_RECOVERY_TIME);
    switch (kind) {
      case POD_EVICTED -> {} // Already evicted.
      case POD_DELETED -> stage.user().delete(Kinds.POD, pod.key().name());
      case SERVER_CRASHED -> {
        stage.fabric().kill(pod.key());
        stage.kubernetes().crash(pod.key());
      }
      case HOST_LOST -> {
        stage.fabric().kill(pod.key());
        stage.kubernetes().loseHostOf(pod.key());
      }
      case SERVER_UNRESPONSIVE -> {
        silent.add(pod.uid().text());
        Duration silence =
            turn.time("for", () -> chance.between(Duration.ofSeconds(1), LONGEST_SILENCE));
        world.after(silence, () -> silent.remove(pod.uid().text()));
      }
    }
  }
}
