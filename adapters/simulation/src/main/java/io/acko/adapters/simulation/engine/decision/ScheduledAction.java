package io.acko.adapters.simulation.engine.decision;

import io.acko.adapters.simulation.engine.decision.RandomChoice.TimedAction;
import java.time.Duration;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * An action that is due. Its parameters are chosen when it executes.
 */
public final class ScheduledAction {
  private final FaultScheduler decider;
  private TimedAction deed;
  private int place = -1;

  ScheduledAction(FaultScheduler decider, TimedAction deed) {
    this.decider = decider;
    this.deed = deed;
  }

  public String what() {
    return deed.what();
  }

  /**
   * Marks the action as started. Only started actions are recorded.
   */
  public void begins() {
    place = decider.begun(deed);
  }

  /**
   * Returns a parameter from the script, or draws and records it.
   */
  public String text(String detail, Supplier<String> byChance) {
    String value = deed.details().get(detail);
    if (value == null) {
      value = byChance.get();
      deed = deed.with(detail, value);
      if (place >= 0) {
        decider.specify(place, deed);
      }
    }
    return value;
  }

  public int number(String detail, IntSupplier byChance) {
    return Integer.parseInt(text(detail, () -> String.valueOf(byChance.getAsInt())));
  }

  public Duration time(String detail, Supplier<Duration> byChance) {
    return Duration.parse(text(detail, () -> byChance.get().toString()));
  }
}
