package io.acko.adapters.simulation.engine.decision;

import io.acko.adapters.simulation.engine.decision.RandomChoice.TimedAction;
import java.time.Duration;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** An action that is due. Its parameters are chosen when it executes. */
public final class ScheduledAction {
  private final FaultScheduler scheduler;
  private TimedAction action;

  /** The index of this action among the scheduler's recorded choices; -1 until it has started. */
  private int place = -1;

  ScheduledAction(FaultScheduler scheduler, TimedAction action) {
    this.scheduler = scheduler;
    this.action = action;
  }

  public String name() {
    return action.name();
  }

  /** Marks the action as started. Only started actions are recorded. */
  public void markStarted() {
    place = scheduler.recordStart(action);
  }

  /** Returns a parameter from the script, or draws and records it. */
  public String text(String detail, Supplier<String> random) {
    String value = action.details().get(detail);
    if (value == null) {
      value = random.get();
      action = action.with(detail, value);
      if (place >= 0) {
        scheduler.specify(place, action);
      }
    }
    return value;
  }

  public int number(String detail, IntSupplier random) {
    return Integer.parseInt(text(detail, () -> String.valueOf(random.getAsInt())));
  }

  public Duration time(String detail, Supplier<Duration> random) {
    return Duration.parse(text(detail, () -> random.get().toString()));
  }
}
