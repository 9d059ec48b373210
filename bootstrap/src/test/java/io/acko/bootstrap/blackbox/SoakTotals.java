package io.acko.bootstrap.blackbox;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The results of all clusters of a soak. */
final class SoakTotals {
  enum Counter {
    STEPS,
    SPEC_CHANGES,
    ACKNOWLEDGED_OPERATIONS,
    OPERATIONS_IN_DOUBT,
    PODS_STOPPED,
    FAULTS,
    SERVER_KILLS,
    EVICTIONS,
    OPERATOR_KILLS,
    STALE_PVCS_DELETED,
    REPORTED_COLD_STARTS,
    EXCUSED_STALLS
  }

  private final Instant start = Instant.now();
  private final Map<Counter, Integer> counts = new EnumMap<>(Counter.class);
  private final Map<SoakExemption, Integer> excused = new EnumMap<>(SoakExemption.class);
  private final List<String> violations = new ArrayList<>();

  synchronized void add(Counter counter, int amount) {
    counts.merge(counter, amount, Integer::sum);
  }

  synchronized void excuse(SoakExemption exemption) {
    excused.merge(exemption, 1, Integer::sum);
  }

  synchronized void addViolation(String violation) {
    violations.add(violation);
  }

  synchronized List<String> violations() {
    return List.copyOf(violations);
  }

  long elapsedSeconds() {
    return Duration.between(start, Instant.now()).toSeconds();
  }

  synchronized String summary() {
    StringBuilder text = new StringBuilder("Soak totals:\n");
    text.append(line("seconds", elapsedSeconds()));
    for (Counter counter : Counter.values()) {
      text.append(line(counter.name(), counts.getOrDefault(counter, 0)));
    }
    text.append(line("violations", violations.size())).append("Excused returned deletes:\n");
    for (SoakExemption exemption : SoakExemption.values()) {
      String count = line(exemption.name(), excused.getOrDefault(exemption, 0));
      text.append("%s  %s%n".formatted(count.stripTrailing(), exemption.row()));
    }
    return text.toString();
  }

  private static String line(String name, long count) {
    return "  %-25s%9d%n".formatted(name.toLowerCase(Locale.ROOT).replace('_', ' '), count);
  }
}
