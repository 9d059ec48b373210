package io.acko.adapters.simulation.engine.decision;

import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.engine.decision.RandomChoice.InjectedFault;
import io.acko.adapters.simulation.engine.decision.RandomChoice.Setting;
import io.acko.adapters.simulation.engine.decision.RandomChoice.TimedAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Makes the choices of a run, randomly or from a script, and records those that take effect. */
public final class FaultScheduler {
  private final SimulationEngine engine;
  private final List<FiredChoice> fired = new ArrayList<>();
  private Optional<ChoiceScript> given = Optional.empty();

  public FaultScheduler(SimulationEngine engine) {
    this.engine = engine;
  }

  /** Uses the script instead of randomness from now on. */
  public void replay(ChoiceScript list) {
    given = Optional.of(list);
  }

  public boolean isReplaying() {
    return given.isPresent();
  }

  /** Returns the choices that took effect, in order. */
  public List<FiredChoice> fired() {
    return List.copyOf(fired);
  }

  /**
   * Chooses an initial setting.
   *
   * @param random the value if no script is replayed. The caller also draws it during a replay, so
   *     that its later random numbers stay the same
   * @param fallback the value if the script has none
   */
  public String text(String actor, String what, String random, String fallback) {
    String value = given.map(list -> list.setting(actor, what).orElse(fallback)).orElse(random);
    if (!value.equals(fallback)) {
      note(new Setting(actor, what, value));
    }
    return value;
  }

  /** Chooses an initial number. The parameters are those of {@link #text}. */
  public int number(String actor, String what, int random, int fallback) {
    return Integer.parseInt(text(actor, what, String.valueOf(random), String.valueOf(fallback)));
  }

  /** Chooses an initial flag that defaults to false. */
  public boolean flag(String actor, String what, boolean random) {
    return Boolean.parseBoolean(text(actor, what, String.valueOf(random), "false"));
  }

  /** Chooses a duration. The parameters are those of {@link #text}. */
  public Duration time(String actor, String what, Duration random, Duration fallback) {
    return Duration.parse(text(actor, what, random.toString(), fallback.toString()));
  }

  /**
   * Schedules an actor's actions.
   *
   * @param count the number of random actions
   * @param random draws one action
   * @param runScenario executes an action and marks it as started
   */
  public void plan(
      String actor,
      int count,
      Supplier<PlannedAction> random,
      Consumer<ScheduledAction> runScenario) {
    List<TimedAction> actions =
        given.map(list -> list.actions(actor)).orElseGet(() -> draw(actor, count, random));
    for (TimedAction action : actions) {
      ScheduledAction scheduled = new ScheduledAction(this, action);
      engine.after(action.after(), () -> runScenario.accept(scheduled));
    }
  }

  private static List<TimedAction> draw(String actor, int count, Supplier<PlannedAction> random) {
    List<TimedAction> actions = new ArrayList<>();
    for (int number = 1; number <= count; number++) {
      PlannedAction planned = random.get();
      actions.add(new TimedAction(actor, number, planned.after(), planned.name(), new TreeMap<>()));
    }
    return actions;
  }

  /** Creates a fault point. */
  public FaultPoint faultPoint(String actor) {
    return new FaultPoint(this, actor, given.map(list -> list.faults(actor)));
  }

  void recordFault(String actor, long number, String what) {
    note(new InjectedFault(actor, number, what));
  }

  /** Records the action and returns its index. */
  int recordStart(TimedAction action) {
    note(action);
    return fired.size() - 1;
  }

  /** Replaces the recorded action at an index, after another of its parameters has been chosen. */
  void specify(int place, TimedAction action) {
    fired.set(place, new FiredChoice(fired.get(place).at(), action));
  }

  private void note(RandomChoice decision) {
    fired.add(new FiredChoice(engine.clock().elapsed(), decision));
  }

  /** A randomly drawn action and its delay. */
  public record PlannedAction(String name, Duration after) {}
}
