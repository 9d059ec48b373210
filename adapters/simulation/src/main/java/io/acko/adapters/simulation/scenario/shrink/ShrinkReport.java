package io.acko.adapters.simulation.scenario.shrink;

import io.acko.adapters.simulation.engine.decision.FiredChoice;
import io.acko.adapters.simulation.engine.decision.RandomChoice;
import io.acko.adapters.simulation.engine.decision.RandomChoice.Hit;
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
        shrunk.outcome().profile().text(),
        shrunk.outcome().seed(),
        shrunk.outcome().decided().size(),
        shrunk.before(),
        shrunk.runs(),
        shrunk.exhausted() ? " (run limit reached)" : "",
        lines(shrunk.outcome()).stream().map(line -> line + "\n").collect(Collectors.joining()),
        clock(shrunk.finding().at()),
        shrunk.finding().oracle(),
        shrunk.finding().message());
  }

  /** Returns one line per random choice. Consecutive faults of one type share a line. */
  public static List<String> lines(SimulationResult outcome) {
    List<String> lines = new ArrayList<>();
    List<FiredChoice> all = outcome.decided();
    for (int i = 0; i < all.size(); i++) {
      int last = i;
      while (last + 1 < all.size() && alike(all.get(i).decision(), all.get(last + 1).decision())) {
        last++;
      }
      String more = last > i ? " and " + (last - i) + " more" : "";
      String until = last > i ? " .. " + clock(all.get(last).at()) : "";
      lines.add("  " + clock(all.get(i).at()) + until + "  " + words(all.get(i).decision()) + more);
      i = last;
    }
    return lines;
  }

  private static boolean alike(RandomChoice one, RandomChoice other) {
    return one instanceof Hit && other instanceof Hit && one.family().equals(other.family());
  }

  private static String words(RandomChoice decision) {
    return switch (decision) {
      case Setting setting -> setting.actor() + ": " + setting.what() + " " + setting.value();
      case TimedAction action ->
          action.actor()
              + ": "
              + action.what().toLowerCase(Locale.ROOT).replace('_', ' ')
              + action.details().entrySet().stream()
                  .map(detail -> ", " + detail.getKey() + " " + detail.getValue())
                  .collect(Collectors.joining());
      case Hit hit ->
          hit.actor() + ": " + hit.what().toLowerCase(Locale.ROOT) + " at call " + hit.number();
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
