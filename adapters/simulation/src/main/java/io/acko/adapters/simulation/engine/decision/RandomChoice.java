package io.acko.adapters.simulation.engine.decision;

import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** One random choice of a run: an initial setting, a timed action or an injected fault. */
public sealed interface RandomChoice {

  /** The name of the simulated actor or the {@link FaultPoint} that the choice belongs to. */
  String actor();

  /** The name of the setting, action or fault. */
  String name();

  /**
   * Names the group of choices with the same actor and name. The shrinker, which reduces a failing
   * run to the choices that cause the failure, first tries to remove such a group together.
   */
  default String family() {
    return actor() + " " + name();
  }

  /** An initial setting that differs from the default. */
  record Setting(String actor, String name, String value) implements RandomChoice {
    @Override
    public String toString() {
      return actor + ": " + name + " " + value;
    }
  }

  /**
   * An action at a point in time.
   *
   * @param number its position in the actor's plan, which orders simultaneous actions
   * @param after the delay from the actor's start
   * @param details parameters such as the target and the duration
   */
  record TimedAction(
      String actor, int number, Duration after, String name, SortedMap<String, String> details)
      implements RandomChoice {
    public TimedAction {
      details = Collections.unmodifiableSortedMap(new TreeMap<>(details));
    }

    TimedAction with(String detail, String value) {
      SortedMap<String, String> more = new TreeMap<>(details);
      more.put(detail, value);
      return new TimedAction(actor, number, after, name, more);
    }

    @Override
    public String toString() {
      return actor + ": " + name + (details.isEmpty() ? "" : " " + details);
    }
  }

  /**
   * A fault injected at a fault point.
   *
   * @param number the call that it affects, starting at 1
   */
  record InjectedFault(String actor, long number, String name) implements RandomChoice {
    @Override
    public String toString() {
      return actor + ": " + name + " at call " + number;
    }
  }
}
