package io.acko.adapters.simulation.scenario.seedrun;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.Simulation;
import io.acko.adapters.simulation.scenario.SimulationResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Notes the runs that lost or endangered data. Unlike other new failures, they block a release. */
public final class DataLossLog {
  /** The nightly workflow looks for this file. */
  public static final DataLossLog OF_THE_BUILD =
      new DataLossLog(Path.of("target", "data-loss.txt"));

  private final Path file;

  DataLossLog(Path file) {
    this.file = file;
  }

  /** Runs a scenario, and notes a loss even if the run later throws an exception. */
  SimulationResult run(Scenario scenario) {
    return Simulation.run(scenario, this::check);
  }

  /** Notes a run if an oracle that guards data has failed it. */
  void check(SimulationResult run) {
    if (run.violations().stream().anyMatch(OracleViolation::dataLoss)) {
      add(FailureReport.of(run));
    }
  }

  private synchronized void add(String report) {
    try {
      Files.writeString(file, report, CREATE, APPEND);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }
}
