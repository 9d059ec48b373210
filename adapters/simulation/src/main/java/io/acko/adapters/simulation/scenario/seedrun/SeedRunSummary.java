package io.acko.adapters.simulation.scenario.seedrun;

import io.acko.adapters.simulation.oracle.Exemption;
import io.acko.adapters.simulation.scenario.Scenario.Profile;
import io.acko.adapters.simulation.scenario.SimulationResult;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The aggregated result of a range of seeds.
 *
 * @param failures the number of failed runs
 * @param blocking the number of failed runs that block a release
 * @param failed some failed runs: first those that block a release, then those with the lowest
 *     seeds
 * @param coverage the number of runs that exercised each situation
 * @param exemptions the number of runs that used each exemption, which is an accepted reason why a
 *     guarantee was not met
 * @param took the wall-clock time
 */
public record SeedRunSummary(
    long seeds,
    long failures,
    long blocking,
    List<SimulationResult> failed,
    SortedMap<Profile, ProfileTotals> profiles,
    SortedMap<String, Integer> coverage,
    SortedMap<Exemption, Integer> exemptions,
    Duration took) {
  public SeedRunSummary {
    failed = List.copyOf(failed);
    exemptions = Collections.unmodifiableSortedMap(new TreeMap<>(exemptions));
    profiles = Collections.unmodifiableSortedMap(new TreeMap<>(profiles));
    coverage = Collections.unmodifiableSortedMap(new TreeMap<>(coverage));
  }

  /** Formats the throughput, in total and per profile, and the exemptions. */
  public String text() {
    Duration virtual =
        profiles.values().stream()
            .map(ProfileTotals::virtual)
            .reduce(Duration.ZERO, Duration::plus);
    StringBuilder text =
        new StringBuilder(
            String.format(
                Locale.ROOT,
                "%d seeds in %.1f s: %.1f seeds/s, virtual:real %d:1, %d failed (%d blocking, %d not blocking)%n",
                seeds,
                took.toMillis() / 1000.0,
                seeds * 1000.0 / Math.max(1, took.toMillis()),
                virtual.toMillis() / Math.max(1, took.toMillis()),
                failures,
                blocking,
                failures - blocking));
    profiles.forEach(
        (profile, share) ->
            text.append(
                String.format(
                    Locale.ROOT,
                    "  %-10s %7d seeds, %6.1f ms each, virtual:real %d:1 on one core%n",
                    profile.text(),
                    share.seeds(),
                    (double) share.took().toMillis() / share.seeds(),
                    share.virtual().toMillis() / Math.max(1, share.took().toMillis()))));
    exemptions.forEach(
        (exemption, runs) ->
            text.append(
                String.format(Locale.ROOT, "  exemption %-24s %7d runs%n", exemption, runs)));
    return text.toString();
  }

  /** The totals of one profile. */
  public record ProfileTotals(long seeds, Duration virtual, Duration took) {
    ProfileTotals plus(ProfileTotals other) {
      return new ProfileTotals(
          seeds + other.seeds, virtual.plus(other.virtual), took.plus(other.took));
    }
  }
}
