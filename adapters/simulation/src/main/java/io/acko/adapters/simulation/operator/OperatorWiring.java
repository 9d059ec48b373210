package io.acko.adapters.simulation.operator;

import io.acko.application.observer.TemplateResolvingObserver;
import io.acko.application.observer.UnwatchedResourceObserver;
import io.acko.application.usecase.ReconcileCluster;
import io.acko.domain.reconcile.ReconcilePlanner;

/** Connects the reconcile use case to simulated adapters. Called at every start of the operator. */
public interface OperatorWiring {
  /** Calls the constructors directly, for tests that run without the bootstrap module. */
  OperatorWiring DIRECT =
      (reconciliation, ports) ->
          new ReconcileCluster(
              reconciliation,
              new UnwatchedResourceObserver(
                  new TemplateResolvingObserver(
                      ports.kubernetes().observer(), ports.kubernetes().templates(), ports.time()),
                  ports.kubernetes().unwatchedReader()),
              ports.kubernetes().versionReader(),
              ports.infoReader(),
              ports.commander(),
              ports.kubernetes().writer(),
              ports.kubernetes().statusWriter(),
              ports.kubernetes().eventRecorder(),
              ports.leadership(),
              ports.time());

  ReconcileCluster wire(ReconcilePlanner reconciliation, OperatorPorts ports);
}
