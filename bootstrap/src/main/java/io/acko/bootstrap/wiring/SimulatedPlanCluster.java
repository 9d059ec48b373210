package io.acko.bootstrap.wiring;

import io.acko.adapters.cli.command.PlanSimulator;
import io.acko.adapters.cli.output.SimulatedChange;
import io.acko.adapters.simulation.operator.OperatorProcess;
import io.acko.adapters.simulation.scenario.chart.EventLog;
import io.acko.adapters.simulation.scenario.story.PlanSimulation;
import io.acko.application.plan.PreviewResult;
import io.acko.application.usecase.PlanCluster;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.json.JsonObject;
import io.acko.domain.reconcile.Reconciler;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import java.util.Map;
import java.util.Optional;

/** A simulated cluster that has had one spec for a while and is to get another. */
final class SimulatedPlanCluster implements PlanSimulator.SimulatedCluster {
  private static final long SEED = 1;

  private final ClusterKey key;
  private final PlanSimulation rehearsal;
  private final Optional<ClusterSpec> before;
  private final Optional<String> trouble;

  /**
   * @param templates the values of those there are, by name
   * @param before what it has; absent for a cluster that is to be created
   */
  SimulatedPlanCluster(
      ClusterKey key, Map<String, JsonObject> templates, Optional<ClusterSpec> before) {
    this.key = key;
    this.before = before;
    rehearsal = new PlanSimulation(key, SEED, SimulatorModule::wire);
    templates.forEach(rehearsal::template);
    before.ifPresent(spec -> rehearsal.create(document(spec)));
    trouble =
        before.isEmpty() || rehearsal.isComplete()
            ? Optional.empty()
            : Optional.of(
                "the spec it has now does not become ready in a simulation: "
                    + rehearsal.status().phaseReason());
  }

  @Override
  public Optional<String> problem() {
    return trouble;
  }

  @Override
  public PreviewResult plan(ClusterSpec wanted) {
    if (trouble.isPresent()) {
      return new PreviewResult.Unavailable(trouble.get());
    }
    OperatorProcess looking = rehearsal.onlooker();
    return new PlanCluster(
            new Reconciler(OperatorModule.VERSION, CircuitBreakerConfig.DEFAULT),
            looking.observer(),
            looking.templates(),
            looking.probe(),
            looking.control(),
            looking.time())
        .plan(key, wanted);
  }

  @Override
  public SimulatedChange apply(ClusterSpec desired) {
    EventLog timeline =
        before.isPresent()
            ? rehearsal.change(desired.document())
            : rehearsal.create(desired.document());
    return new SimulatedChange(
        timeline.entries().stream()
            .map(
                entry ->
                    new SimulatedChange.Event(
                        entry.at(), entry.actor() == EventLog.Actor.OPERATOR, entry.text()))
            .toList(),
        rehearsal.status(),
        rehearsal.isComplete());
  }

  /** A cluster that is paused now was not when it became what it is. */
  private static JsonObject document(ClusterSpec spec) {
    return spec.document().without("paused");
  }
}
