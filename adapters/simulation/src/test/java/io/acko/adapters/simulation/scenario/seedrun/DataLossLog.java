package io.acko.adapters.simulation.scenario.seedrun;

import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.Simulation;
import io.acko.adapters.simulation.scenario.SimulationResult;
import io.acko.domain.DataLossFile;
import java.nio.file.Path;

/** Notes the runs that lost or endangered data. Unlike other new failures, they block a release. */
public final class DataLossLog {
  public static final DataLossLog OF_THE_BUILD = new DataLossLog(DataLossFile.OF_THE_BUILD);

  private final Path file;

  DataLossLog(Path file) {
    this.file = file;
  }

  /**
   * Runs a scenario, and notes a loss. A run that throws an exception is noted too, because it
   * skips the final checks that would find a loss.
   */
  SimulationResult run(Scenario scenario) {
    try {
      SimulationResult result = Simulation.run(scenario);
      check(result);
      return result;
    } catch (RuntimeException | Error failure) {
      DataLossFile.add(
          file,
          "%s seed %d ended before its checks for data loss: %s%n"
              .formatted(scenario.profile().text(), scenario.seed(), failure));
      throw failure;
    }
  }

  /** Notes a run if an oracle that guards data has failed it. */
  void check(SimulationResult run) {
    if (run.violations().stream().anyMatch(OracleViolation::blocksRelease)) {
      DataLossFile.add(file, FailureReport.of(run));
    }
  }
}
