package io.acko.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.name.Named;
import io.acko.adapters.cli.CliModule;
import io.acko.adapters.cli.command.PlanSimulator;
import io.acko.adapters.simulation.command.SimulateCommand;
import java.io.InputStream;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * Connects the simulation adapter to the CLI. This class cannot be loaded in the operator image,
 * which has no simulator.
 */
final class SimulatorModule extends AbstractModule {

  private final Map<String, String> environment;
  private final InputStream input;

  SimulatorModule(Map<String, String> environment, InputStream input) {
    this.environment = environment;
    this.input = input;
  }

  @Provides
  @Named(CliModule.SIMULATE)
  Callable<Integer> simulate() {
    return new SimulateCommand(environment, input);
  }

  @Provides
  static PlanSimulator planSimulator() {
    return SimulatedPlanCluster::new;
  }
}
