package io.acko.adapters.simulation.scenario.seedrun;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.oracle.ExemptionOracle;
import io.acko.adapters.simulation.oracle.HolderTracker;
import io.acko.adapters.simulation.oracle.IdempotenceOracle;
import io.acko.adapters.simulation.oracle.OracleViolations;
import io.acko.adapters.simulation.oracle.PartialUpdateOracle;
import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.Scenario.Profile;
import io.acko.adapters.simulation.scenario.Scenario.SetupHook;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.SimulationResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FindingsLogTest {
  private final SimulationEnvironment env = new SimulationEnvironment(new Seed(1), 10);
  private final OracleViolations violations = new OracleViolations(env.engine());
  private final Path blocking;
  private final Path nonBlocking;
  private final FindingsLog log;

  FindingsLogTest(@TempDir Path directory) {
    blocking = directory.resolve("blocking.txt");
    nonBlocking = directory.resolve("non-blocking.txt");
    log = new FindingsLog(blocking, nonBlocking);
  }

  @Test
  void notesADestroyedRecordBehindAnyNumberOfOtherViolations() {
    IntStream.range(0, 10)
        .forEach(_ -> violations.reportNonBlocking(new IdempotenceOracle(violations), "a write"));
    log.check(failed(1));
    assertThat(blocking).doesNotExist();
    assertThat(nonBlocking).content().contains("--seed 1\n", "release: not blocked");

    violations.reportBlocking(partialUpdates(), "an update destroyed a record");
    log.check(failed(2));
    assertThat(blocking).content().contains("--seed 2\n", "an update destroyed a record");
  }

  @Test
  void summaryCountsAllFailuresAndListsABlockingOneFirst() {
    SeedResultCollector results = new SeedResultCollector();
    violations.reportNonBlocking(new IdempotenceOracle(violations), "a write");
    IntStream.rangeClosed(1, 30).forEach(seed -> results.add(failed(seed), Duration.ZERO));
    violations.reportBlocking(partialUpdates(), "an update destroyed a record");
    results.add(failed(31), Duration.ZERO);

    SeedRunSummary summary = results.summary(Duration.ZERO);

    assertThat(summary.text()).contains("31 failed (1 blocking, 30 not blocking)");
    assertThat(summary.failed()).extracting(SimulationResult::seed).startsWith(31L, 1L);
  }

  @Test
  void notesARunThatThrowsBeforeItsFinalChecks() {
    SetupHook throwing =
        run ->
            run.engine()
                .after(
                    Duration.ofSeconds(1),
                    () -> {
                      throw new IllegalStateException("broken");
                    });

    assertThatIllegalStateException().isThrownBy(() -> log.run(Scenario.basic(7).with(throwing)));

    assertThat(blocking).content().contains("basic seed 7", "broken");
  }

  private PartialUpdateOracle partialUpdates() {
    return new PartialUpdateOracle(
        env.engine(),
        env.aerospike().mesh(),
        "test",
        new HolderTracker(env.engine(), env.kubernetes(), env.aerospike(), env.operator()),
        new ExemptionOracle(env.engine(), violations),
        violations);
  }

  private SimulationResult failed(long seed) {
    return new SimulationResult(
        seed,
        Profile.SHORT,
        violations.all(),
        List.of(),
        /* traceHash= */ 0,
        Duration.ZERO,
        /* writes= */ 0,
        List.of(),
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeMap<>(),
        List.of());
  }
}
