package io.acko.adapters.simulation.scenario.seedrun;

import io.acko.adapters.simulation.oracle.Exemption;
import io.acko.adapters.simulation.scenario.Scenario.Profile;
import io.acko.adapters.simulation.scenario.SimulationResult;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.TreeMap;

/**
 * Aggregates run results. Counts all failures, and keeps a few: first those that block a release,
 * and then those with the lowest seeds.
 */
final class SeedResultCollector {
  private static final int KEPT = 20;
  private static final Comparator<SimulationResult> REPORT_ORDER =
      Comparator.comparing(SimulationResult::blocksRelease)
          .reversed()
          .thenComparingLong(SimulationResult::seed);

  private final TreeMap<Profile, SeedRunSummary.ProfileTotals> shares = new TreeMap<>();
  private final TreeMap<String, Integer> met = new TreeMap<>();
  private final PriorityQueue<SimulationResult> failed =
      new PriorityQueue<>(REPORT_ORDER.reversed());
  private final TreeMap<Exemption, Integer> exemptions = new TreeMap<>();
  private long executed;
  private long failures;
  private long blocking;

  void add(SimulationResult outcome, Duration took) {
    executed++;
    shares.merge(
        outcome.profile(),
        new SeedRunSummary.ProfileTotals(1, outcome.elapsed(), took),
        SeedRunSummary.ProfileTotals::plus);
    outcome.coverage().keySet().forEach(what -> met.merge(what, 1, Integer::sum));
    outcome
        .exemptions()
        .keySet()
        .forEach(exemption -> exemptions.merge(exemption, 1, Integer::sum));
    if (outcome.blocksRelease()) {
      blocking++;
    }
    if (!outcome.passed()) {
      failures++;
      failed.add(outcome);
      if (failed.size() > KEPT) {
        failed.remove();
      }
    }
  }

  long executed() {
    return executed;
  }

  long failures() {
    return failures;
  }

  SeedRunSummary summary(Duration took) {
    List<SimulationResult> first = failed.stream().sorted(REPORT_ORDER).toList();
    return new SeedRunSummary(executed, failures, blocking, first, shares, met, exemptions, took);
  }
}
