package io.acko.adapters.simulation.operator;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.util.Modules;
import io.acko.adapters.wiring.CoreModule;
import io.acko.adapters.wiring.Injectors;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.application.port.kubernetes.StatusWriter;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.port.runtime.ReconcileListener;
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.usecase.ReconcileCluster;
import io.acko.domain.reconcile.ReconcilePlanner;

/** Binds the ports to simulated adapters, in place of the Kubernetes and Aerospike modules. */
public final class SimulationModule extends AbstractModule {
  private final SimulatedOperator operator;
  private final KubernetesPorts kubernetes;
  private final ReconcileListener listener;

  /** The objects that a process gets from Guice, so that a user's modules can replace adapters. */
  record Wired(ReconcileCluster reconcile, ReconcileListener listener, TimeSource time) {}

  SimulationModule(
      SimulatedOperator operator, KubernetesPorts kubernetes, ReconcileListener listener) {
    this.operator = operator;
    this.kubernetes = kubernetes;
    this.listener = listener;
  }

  /** Wires the same core as {@code acko run} for one process of the simulated operator. */
  Wired wire(ReconcilePlanner planner) {
    return Injectors.wire(
        Modules.combine(new CoreModule(planner, operator.image()), this),
        operator.overrides(),
        Wired.class);
  }

  @Override
  protected void configure() {
    bind(ClusterObserver.class).toInstance(kubernetes.observer());
    bind(LiveVersionReader.class).toInstance(kubernetes.versionReader());
    bind(UnwatchedResourceReader.class).toInstance(kubernetes.unwatchedReader());
    bind(TemplateRepository.class).toInstance(kubernetes.templates());
    bind(ResourceWriter.class).toInstance(kubernetes.writer());
    bind(StatusWriter.class).toInstance(kubernetes.statusWriter());
    bind(EventRecorder.class).toInstance(kubernetes.eventRecorder());
    bind(AerospikeInfoReader.class).toInstance(operator.aerospike().nodes());
    bind(AerospikeCommander.class).toInstance(operator.aerospike().nodes());
    bind(LeaderStatus.class).toInstance(operator.leadership());
    bind(TimeSource.class).toInstance(operator.clock());
    bind(ReconcileListener.class).toInstance(listener);
  }

  @Provides
  static Wired wired(ReconcileCluster reconcile, ReconcileListener listener, TimeSource time) {
    return new Wired(reconcile, listener, time);
  }
}
