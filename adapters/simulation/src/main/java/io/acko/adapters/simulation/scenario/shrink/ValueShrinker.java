package io.acko.adapters.simulation.scenario.shrink;

import io.acko.adapters.simulation.engine.decision.RandomChoice;
import io.acko.adapters.simulation.engine.decision.RandomChoice.InjectedFault;
import io.acko.adapters.simulation.engine.decision.RandomChoice.Setting;
import io.acko.adapters.simulation.engine.decision.RandomChoice.TimedAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Simplifies a failing simulation run. It makes the numbers and durations in the run's random
 * choices smaller, for as long as the run still fails.
 */
final class ValueShrinker {
  private final ShrinkTrials trials;

  ValueShrinker(ShrinkTrials trials) {
    this.trials = trials;
  }

  /** Returns whether any value was reduced. */
  boolean shrinkValues() {
    boolean smaller = false;
    for (int i = 0; i < trials.left().size(); i++) {
      Optional<RandomChoice> less = less(trials.left().get(i));
      while (less.isPresent() && replace(i, less.get())) {
        smaller = true;
        less = i < trials.left().size() ? less(trials.left().get(i)) : Optional.empty();
      }
    }
    return smaller;
  }

  private boolean replace(int at, RandomChoice less) {
    List<RandomChoice> changed = new ArrayList<>(trials.left());
    changed.set(at, less);
    return trials.accepts(changed);
  }

  private static Optional<RandomChoice> less(RandomChoice decision) {
    return switch (decision) {
      case Setting(var actor, var what, var value) ->
          less(value).map(smaller -> new Setting(actor, what, smaller));
      case TimedAction action -> less(action);
      case InjectedFault _ -> Optional.empty();
    };
  }

  private static Optional<RandomChoice> less(TimedAction action) {
    for (String detail : action.details().keySet()) {
      Optional<String> smaller = less(action.details().getOrDefault(detail, ""));
      if (smaller.isPresent()) {
        SortedMap<String, String> details = new TreeMap<>(action.details());
        details.put(detail, smaller.get());
        return Optional.of(
            new TimedAction(
                action.actor(), action.number(), action.after(), action.name(), details));
      }
    }
    return Optional.empty();
  }

  /** Decrements a number above 1, or halves a duration of at least two seconds. */
  static Optional<String> less(String value) {
    if (value.matches("\\d{1,9}")) {
      int number = Integer.parseInt(value);
      return number > 1 ? Optional.of(String.valueOf(number - 1)) : Optional.empty();
    }
    if (value.matches("PT[0-9.]+[A-Z0-9.]*")) {
      Duration half = Duration.ofSeconds(Duration.parse(value).toSeconds() / 2);
      return half.toSeconds() > 0 ? Optional.of(half.toString()) : Optional.empty();
    }
    return Optional.empty();
  }
}
