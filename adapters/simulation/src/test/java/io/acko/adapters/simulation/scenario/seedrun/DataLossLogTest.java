package io.acko.adapters.simulation.scenario.seedrun;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.adapters.simulation.scenario.Scenario.Profile;
import io.acko.adapters.simulation.scenario.SimulationResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataLossLogTest {
  @Test
  void notesEveryLossAndNoOtherFailure(@TempDir Path directory) {
    Path file = directory.resolve("data-loss.txt");
    DataLossLog log = new DataLossLog(file);

    log.check(failed(1, "IdempotenceOracle"));
    assertThat(file).doesNotExist();

    log.check(failed(2, "IdempotenceOracle", "HistoryOracle"));
    log.check(failed(3, "BackupOracle"));
    log.check(failed(4, "WriteBudgetOracle"));
    assertThat(file).content().contains("--seed 2\n", "--seed 3\n", "--seed 4\n");
  }

  private static SimulationResult failed(long seed, String... oracles) {
    List<OracleViolation> violations =
        Stream.of(oracles).map(oracle -> new OracleViolation(oracle, Duration.ZERO, "")).toList();
    return new SimulationResult(
        seed,
        Profile.SHORT,
        violations,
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
