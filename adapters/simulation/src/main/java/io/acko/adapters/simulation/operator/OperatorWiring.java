package io.acko.adapters.simulation.operator;

import io.acko.application.reconcile.ReconcileCluster;
import io.acko.application.survey.SurveyedClusters;
import io.acko.application.template.TemplatedClusters;
import io.acko.domain.reconciliation.Reconciliation;

/** Connects the reconcile use case to simulated adapters. Called at every start of the operator. */
public interface OperatorWiring {
  /** Calls the constructors directly, for tests that run without the bootstrap module. */
  OperatorWiring DIRECT =
      (reconciliation, ports) ->
          new ReconcileCluster(
              reconciliation,
              new SurveyedClusters(
                  new TemplatedClusters(
                      ports.kubernetes().observer(), ports.kubernetes().templates(), ports.time()),
                  ports.kubernetes().surveyor()),
              ports.kubernetes().latest(),
              ports.probe(),
              ports.control(),
              ports.kubernetes().writer(),
              ports.kubernetes().statusWriter(),
              ports.kubernetes().notices(),
              ports.leadership(),
              ports.time());

  ReconcileCluster wire(Reconciliation reconciliation, OperatorPorts ports);
}
