package io.acko.adapters.simulation.scenario.seedrun;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.acko.adapters.simulation.oracle.BackupOracle;
import io.acko.adapters.simulation.oracle.DataAtRiskOracle;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.adapters.simulation.oracle.EvictionOracle;
import io.acko.adapters.simulation.oracle.ExemptionOracle;
import io.acko.adapters.simulation.oracle.HistoryOracle;
import io.acko.adapters.simulation.oracle.LastReplicaOracle;
import io.acko.adapters.simulation.oracle.MetadataOracle;
import io.acko.adapters.simulation.oracle.ResurrectionOracle;
import io.acko.adapters.simulation.oracle.ServiceRemainsOracle;
import io.acko.adapters.simulation.oracle.SingleWriterOracle;
import io.acko.adapters.simulation.oracle.WipeOracle;
import io.acko.adapters.simulation.oracle.WriteBudgetOracle;
import io.acko.adapters.simulation.scenario.SimulationResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Notes the runs that lost or endangered data. Unlike other new failures, they block a release. */
public final class DataLossLog {
  /** The nightly workflow looks for this file. */
  public static final DataLossLog OF_THE_BUILD =
      new DataLossLog(Path.of("target", "data-loss.txt"));

  private static final List<String> ORACLES =
      Stream.of(
              HistoryOracle.class,
              DurabilityOracle.class,
              LastReplicaOracle.class,
              EvictionOracle.class,
              WipeOracle.class,
              WriteBudgetOracle.class, // Reports the deletion of a PVC or a rack that is in use.
              SingleWriterOracle.class,
              DataAtRiskOracle.class,
              ExemptionOracle.class,
              ServiceRemainsOracle.class,
              ResurrectionOracle.class,
              MetadataOracle.class,
              BackupOracle.class)
          .map(Class::getSimpleName)
          .toList();

  private final Path file;

  DataLossLog(Path file) {
    this.file = file;
  }

  /** Notes a run if an oracle that guards data has failed it. */
  void check(SimulationResult run) {
    if (run.violations().stream().anyMatch(violation -> ORACLES.contains(violation.oracle()))) {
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
