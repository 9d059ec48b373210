package io.acko.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Module;
import com.google.inject.Provides;
import com.google.inject.TypeLiteral;
import com.google.inject.name.Named;
import com.google.inject.util.Modules;
import io.acko.adapters.cli.CliModule;
import io.acko.adapters.cli.command.PlanSimulator;
import io.acko.adapters.simulation.SimulationModule;
import io.acko.adapters.simulation.command.SimulateCommand;
import io.acko.adapters.simulation.operator.OperatorPorts;
import io.acko.application.usecase.ReconcileCluster;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterKey;
import java.io.InputStream;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/** Connects the simulation adapter to the CLI. It cannot be loaded in the operator image. */
final class SimulatorModule extends AbstractModule {
  private static final TypeLiteral<Predicate<ClusterKey>> SHARD = new TypeLiteral<>() {};

  private final Map<String, String> environment;
  private final InputStream input;

  SimulatorModule(Map<String, String> environment, InputStream input) {
    this.environment = environment;
    this.input = input;
  }

  /** Wires the same core as {@code acko run}, with simulated adapters in place of the real ones. */
  static ReconcileCluster wire(ReconcilePlanner reconciliation, OperatorPorts ports) {
    Module allClusters = binder -> binder.bind(SHARD).toInstance(_ -> true);
    return Injectors.wire(
        Modules.combine(new CoreModule(reconciliation), new SimulationModule(ports), allClusters),
        ReconcileCluster.class);
  }

  @Provides
  @Named(CliModule.SIMULATE)
  Callable<Integer> simulate() {
    return new SimulateCommand(environment, input, SimulatorModule::wire);
  }

  @Provides
  static PlanSimulator planSimulator() {
    return SimulatedPlanCluster::new;
  }
}
