package io.acko.adapters.simulation.scenario.shrink;

import io.acko.adapters.simulation.engine.decision.FiredChoice;
import io.acko.adapters.simulation.engine.decision.RandomChoice;
import io.acko.adapters.simulation.engine.decision.RandomChoice.InjectedFault;
import io.acko.adapters.simulation.engine.decision.RandomChoice.Setting;
import io.acko.adapters.simulation.engine.decision.RandomChoice.TimedAction;
import io.acko.adapters.simulation.scenario.SimulationResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats the result of shrinking. */
public final class ShrinkReport {
  private ShrinkReport() {}

  /** Lists the remaining choices and the violation that they cause. */
  public static String of(ShrinkResult shrunk) {
    return String.format(
        Locale.ROOT,
        "%s %d, %d of %d choices left after %d runs%s:%n%s  %s  VIOLATION %s: %s%n",
        shrunk.result().profile().text(),
        shrunk.result().seed(),
        shrunk.result().firedChoices().size(),
        shrunk.before(),
        shrunk.runs(),
        shrunk.exhausted() ? " (run limit reached)" : "",
        lines(shrunk.result()).stream().map(line -> line + "\n").collect(Collectors.joining()),
        clock(shrunk.violation().at()),
        shrunk.violation().oracle(),
        shrunk.violation().message());
  }

  /** Returns one line per random choice. Consecutive faults of one type share a line. */
  public static List<String> lines(SimulationResult outcome) {
    List<String> lines = new ArrayList<>();
    List<FiredChoice> all = outcome.firedChoices();
    for (int i = 0; i < all.size(); i++) {
      int last = i;
      while (last + 1 < all.size() && alike(all.get(i).choice(), all.get(last + 1).choice())) {
        last++;
      }
      String more = last > i ? " and " + (last - i) + " more" : "";
      String until = last > i ? " .. " + clock(all.get(last).at()) : "";
      lines.add("  " + clock(all.get(i).at()) + until + "  " + words(all.get(i).choice()) + more);
      i = last;
    }
    return lines;
  }

  private static boolean alike(RandomChoice one, RandomChoice other) {
    return one instanceof InjectedFault
        && other instanceof InjectedFault
        && one.family().equals(other.family());
  }

  private static String words(RandomChoice decision) {
    return switch (decision) {
      case Setting setting -> setting.actor() + ": " + setting.name() + " " + setting.value();
      case TimedAction action ->
          action.actor()
              + ": "
              + action.name().toLowerCase(Locale.ROOT).replace('_', ' ')
              + action.details().entrySet().stream()
                  .map(detail -> ", " + detail.getKey() + " " + detail.getValue())
                  .collect(Collectors.joining());
      case InjectedFault hit ->
          hit.actor() + ": " + hit.name().toLowerCase(Locale.ROOT) + " at call " + hit.number();
    };
  }

  private static String clock(Duration at) {
    return String.format(
        Locale.ROOT,
        "%02d:%02d:%02d.%03d",
        at.toHours(),
        at.toMinutesPart(),
        at.toSecondsPart(),
        at.toMillisPart());
  }
}
