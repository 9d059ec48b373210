package io.acko.adapters.simulation.scenario.seedrun;

import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.SimulationResult;
import io.acko.domain.FindingsFile;
import java.nio.file.Path;

/**
 * Notes each failed run as soon as it has ended, so that the finding survives a cancelled build.
 */
final class FindingsLog {
  static final FindingsLog OF_THE_BUILD =
      new FindingsLog(FindingsFile.BLOCKING, FindingsFile.NON_BLOCKING);

  private final Path blocking;
  private final Path nonBlocking;

  FindingsLog(Path blocking, Path nonBlocking) {
    this.blocking = blocking;
    this.nonBlocking = nonBlocking;
  }

  /**
   * Runs a scenario, and notes a failure. A run that throws an exception or hangs blocks a release,
   * because it skips the final checks that would find a loss.
   */
  SimulationResult run(Scenario scenario) {
    try {
      SimulationResult result = SeedRunner.runWithTimeLimit(scenario);
      check(result);
      return result;
    } catch (IllegalStateException failure) {
      FindingsFile.add(blocking, failure.getMessage() + "\n");
      throw failure;
    }
  }

  /** Prints and notes a run if it has failed. */
  void check(SimulationResult run) {
    if (run.passed()) {
      return;
    }
    String report = FailureReport.of(run);
    System.out.print(report);
    FindingsFile.add(run.blocksRelease() ? blocking : nonBlocking, report);
  }
}
