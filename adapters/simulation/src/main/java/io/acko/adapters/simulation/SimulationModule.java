package io.acko.adapters.simulation;

import com.google.inject.AbstractModule;
import io.acko.adapters.simulation.operator.KubernetesPorts;
import io.acko.adapters.simulation.operator.OperatorPorts;
import io.acko.adapters.simulation.operator.OperatorProcess;
import io.acko.application.port.kubernetes.ClusterEditor;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.ClusterReader;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.application.port.kubernetes.ForceRetryRequester;
import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.application.port.kubernetes.StatusWriter;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.port.runtime.TimeSource;

/** Binds the ports to simulated adapters, in place of the Kubernetes and Aerospike modules. */
public final class SimulationModule extends AbstractModule {
  private final OperatorPorts ports;

  public SimulationModule(OperatorPorts ports) {
    this.ports = ports;
  }

  public SimulationModule(OperatorProcess process) {
    this(
        new OperatorPorts(
            process,
            process.infoReader(),
            process.commander(),
            process.leadership(),
            process.time()));
  }

  @Override
  protected void configure() {
    KubernetesPorts kubernetes = ports.kubernetes();
    bind(ClusterObserver.class).toInstance(kubernetes.observer());
    bind(LiveVersionReader.class).toInstance(kubernetes.versionReader());
    bind(UnwatchedResourceReader.class).toInstance(kubernetes.unwatchedReader());
    bind(TemplateRepository.class).toInstance(kubernetes.templates());
    bind(ResourceWriter.class).toInstance(kubernetes.writer());
    bind(StatusWriter.class).toInstance(kubernetes.statusWriter());
    bind(EventRecorder.class).toInstance(kubernetes.eventRecorder());
    bind(AerospikeInfoReader.class).toInstance(ports.infoReader());
    bind(AerospikeCommander.class).toInstance(ports.commander());
    bind(LeaderStatus.class).toInstance(ports.leadership());
    bind(TimeSource.class).toInstance(ports.time());
    // Only the in-memory API server has the ports that the CLI uses.
    if (kubernetes instanceof OperatorProcess process) {
      bind(ForceRetryRequester.class).toInstance(process.annotator());
      bind(ClusterReader.class).toInstance(process.clusterReader());
      bind(ClusterEditor.class).toInstance(process.editor());
    }
  }
}
