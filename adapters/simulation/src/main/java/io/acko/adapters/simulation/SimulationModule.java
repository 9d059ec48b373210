package io.acko.adapters.simulation;

import com.google.inject.AbstractModule;
import io.acko.adapters.simulation.operator.KubernetesPorts;
import io.acko.adapters.simulation.operator.OperatorPorts;
import io.acko.adapters.simulation.operator.OperatorProcess;
import io.acko.application.port.ClusterAnnotator;
import io.acko.application.port.ClusterEditor;
import io.acko.application.port.ClusterObserver;
import io.acko.application.port.ClusterRecords;
import io.acko.application.port.ClusterWriter;
import io.acko.application.port.LatestVersions;
import io.acko.application.port.Leadership;
import io.acko.application.port.NodeControl;
import io.acko.application.port.NodeProbe;
import io.acko.application.port.NoticeBoard;
import io.acko.application.port.StatusWriter;
import io.acko.application.port.Surveyor;
import io.acko.application.port.TemplateCatalog;
import io.acko.application.port.Timekeeper;

/** Binds the ports to simulated adapters, in place of the Kubernetes and Aerospike modules. */
public final class SimulationModule extends AbstractModule {
  private final OperatorPorts ports;

  public SimulationModule(OperatorPorts ports) {
    this.ports = ports;
  }

  public SimulationModule(OperatorProcess process) {
    this(
        new OperatorPorts(
            process, process.probe(), process.control(), process.leadership(), process.time()));
  }

  @Override
  protected void configure() {
    KubernetesPorts kubernetes = ports.kubernetes();
    bind(ClusterObserver.class).toInstance(kubernetes.observer());
    bind(LatestVersions.class).toInstance(kubernetes.latest());
    bind(Surveyor.class).toInstance(kubernetes.surveyor());
    bind(TemplateCatalog.class).toInstance(kubernetes.templates());
    bind(ClusterWriter.class).toInstance(kubernetes.writer());
    bind(StatusWriter.class).toInstance(kubernetes.statusWriter());
    bind(NoticeBoard.class).toInstance(kubernetes.notices());
    bind(NodeProbe.class).toInstance(ports.probe());
    bind(NodeControl.class).toInstance(ports.control());
    bind(Leadership.class).toInstance(ports.leadership());
    bind(Timekeeper.class).toInstance(ports.time());
    // Only the in-memory API server has the ports that the CLI uses.
    if (kubernetes instanceof OperatorProcess process) {
      bind(ClusterAnnotator.class).toInstance(process.annotator());
      bind(ClusterRecords.class).toInstance(process.records());
      bind(ClusterEditor.class).toInstance(process.editor());
    }
  }
}
