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
 * What goes wrong with pods and hosts by chance: one node at a time, and only while no other is
 * missing, for whatever reason.
 *
 * <p>With two copies more than that loses records whatever an operator does. Nor does a node fail
 * between the look of a pass and what comes of it, which nobody could know of.
 *
 * <p>An eviction waits for the budget instead, also in the midst of a change. Only after another
 * mishap it lets the operator close that first: one that is away leaves it open (decision 0027).
 */
final class PodFaults {
  private static final Duration AGAIN = Duration.ofMillis(700);
  private static final Duration EVICT_AGAIN = Duration.ofSeconds(5);
  private static final Duration LONGEST_MISHAP = Duration.ofMinutes(5);
  private static final Duration LONGEST_SILENCE = Duration.ofSeconds(90);

  private final SimulationEnvironment stage;
  private final World world;
  private final TrueClusterHealth wholeness;
  private final ReconcileInProgress pass;
  private final RandomStream chance;
  private final Set<String> silent = new TreeSet<>();
  private boolean over;
  private boolean unnoticed;
  private Instant mended = Instant.MIN;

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

  /** Nothing goes wrong any more. */
  void end() {
    over = true;
    silent.clear();
  }

  /** Whether what has gone wrong has also shown by now. */
  boolean haveShown() {
    return !world.now().isBefore(mended);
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
      befall(turn, kind, pod);
    }
  }

  private boolean evict(StoredObject pod) {
    EvictionApi api = new EvictionApi(stage.kubernetes().store());
    return !pod.terminating()
        && !(api.evict(StoreWriter.USER, pod.key(), WriteCondition.ANY)
            instanceof WriteResponse.Rejected);
  }

  private void befall(ScheduledAction turn, Kind kind, StoredObject pod) {
    turn.begins();
    unnoticed = true;
    world.note("pod fault", kind.name(), pod.key().name());
    mended = world.now().plus(LONGEST_MISHAP);
    switch (kind) {
      case POD_EVICTED -> {} // It goes already.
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
