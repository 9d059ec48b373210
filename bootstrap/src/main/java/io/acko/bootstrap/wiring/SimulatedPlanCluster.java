package io.acko.bootstrap.wiring;

import io.acko.adapters.cli.command.PlanSimulator;
import io.acko.adapters.cli.output.SimulatedChange;
import io.acko.adapters.simulation.operator.OperatorProcess;
import io.acko.adapters.simulation.scenario.demo.PlanSimulation;
import io.acko.adapters.simulation.scenario.timeline.EventLog;
import io.acko.application.plan.ChangePreview;
import io.acko.application.plan.TemplateChange;
import io.acko.application.usecase.PlanCluster;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The simulated cluster behind {@code acko plan}. */
final class SimulatedPlanCluster implements PlanSimulator.SimulatedCluster {
  private static final long SEED = 1;

  private final ClusterKey key;
  private final PlanSimulation simulation;
  private final Optional<ClusterSpec> before;
  private final Optional<String> problem;

  /**
   * @param templates the template specs by name
   * @param before the current spec; empty for a new cluster
   */
  SimulatedPlanCluster(
      ClusterKey key, Map<String, JsonObject> templates, Optional<ClusterSpec> before) {
    this.key = key;
    this.before = before;
    simulation = new PlanSimulation(key, SEED);
    templates.forEach(simulation::template);
    before.ifPresent(spec -> simulation.create(document(spec)));
    problem =
        before.isEmpty() || simulation.isComplete()
            ? Optional.empty()
            : Optional.of(
                "the current spec does not become ready in the simulation: "
                    + simulation.status().phaseReason());
  }

  @Override
  public Optional<String> problem() {
    return problem;
  }

  @Override
  public Reading<ChangePreview> plan(ClusterSpec desired, TemplateChange templateChange) {
    if (problem.isPresent()) {
      return new Reading.Unknown<>(problem.get());
    }
    OperatorProcess ports = simulation.readOnlyPorts();
    return new PlanCluster(
            new ReconcilePlanner(OperatorModule.VERSION, CircuitBreakerConfig.DEFAULT),
            ports.observer(),
            ports.templates(),
            ports.infoReader(),
            ports.commander(),
            ports.time())
        .planSimulated(key, desired, templateChange);
  }

  @Override
  public SimulatedChange apply(ClusterSpec desired, List<String> allowedLosses) {
    EventLog timeline =
        before.isPresent()
            ? simulation.change(desired.document(), allowedLosses)
            : simulation.create(desired.document());
    return new SimulatedChange(
        timeline.entries().stream()
            .map(
                entry ->
                    new SimulatedChange.Event(
                        entry.at(), entry.actor() == EventLog.Actor.OPERATOR, entry.text()))
            .toList(),
        simulation.status(),
        simulation.isComplete());
  }

  /**
   * Returns the spec without {@code paused}. The simulation must first create the cluster, and the
   * operator creates no pods for a paused cluster.
   */
  private static JsonObject document(ClusterSpec spec) {
    return spec.document().without("paused");
  }
}
