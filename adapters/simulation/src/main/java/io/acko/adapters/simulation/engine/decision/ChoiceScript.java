package io.acko.adapters.simulation.engine.decision;

import io.acko.adapters.simulation.engine.decision.RandomChoice.InjectedFault;
import io.acko.adapters.simulation.engine.decision.RandomChoice.Setting;
import io.acko.adapters.simulation.engine.decision.RandomChoice.TimedAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** A fixed list of choices that replaces randomness in a run. */
public record ChoiceScript(List<RandomChoice> all) {
  /** No random action or fault happens. */
  public static final ChoiceScript NONE = new ChoiceScript(List.of());

  public ChoiceScript {
    all = List.copyOf(all);
  }

  /** Returns a script that replays the choices of a run. */
  public static ChoiceScript of(List<FiredChoice> fired) {
    return new ChoiceScript(fired.stream().map(FiredChoice::choice).toList());
  }

  public int size() {
    return all.size();
  }

  /** Adds an initial setting. */
  public ChoiceScript setting(String actor, String what, String value) {
    return and(new Setting(actor, what, value));
  }

  /**
   * Adds a timed action.
   *
   * @param after the ISO 8601 delay from the actor's start, such as {@code PT1M2S}
   * @param details alternating names and values
   */
  public ChoiceScript action(
      String actor, int number, String after, String what, String... details) {
    TreeMap<String, String> named = new TreeMap<>();
    for (int i = 0; i + 1 < details.length; i += 2) {
      named.put(details[i], details[i + 1]);
    }
    return and(new TimedAction(actor, number, Duration.parse(after), what, named));
  }

  /** Adds a fault at the n-th call of a fault point. */
  public ChoiceScript fault(String actor, long number, String what) {
    return and(new InjectedFault(actor, number, what));
  }

  private ChoiceScript and(RandomChoice another) {
    List<RandomChoice> more = new ArrayList<>(all);
    more.add(another);
    return new ChoiceScript(more);
  }

  Optional<String> setting(String actor, String what) {
    return all.stream()
        .filter(Setting.class::isInstance)
        .map(Setting.class::cast)
        .filter(one -> one.actor().equals(actor) && one.name().equals(what))
        .map(Setting::value)
        .findFirst();
  }

  List<TimedAction> actions(String actor) {
    return all.stream()
        .filter(TimedAction.class::isInstance)
        .map(TimedAction.class::cast)
        .filter(one -> one.actor().equals(actor))
        .sorted(Comparator.comparingInt(TimedAction::number))
        .toList();
  }

  TreeMap<Long, String> faults(String actor) {
    TreeMap<Long, String> hits = new TreeMap<>();
    all.stream()
        .filter(InjectedFault.class::isInstance)
        .map(InjectedFault.class::cast)
        .filter(one -> one.actor().equals(actor))
        .forEach(one -> hits.put(one.number(), one.name()));
    return hits;
  }
}
