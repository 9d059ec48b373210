package io.acko.adapters.simulation.operator;

import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.application.port.kubernetes.StatusWriter;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.domain.spec.ClusterKey;
import java.util.function.Consumer;

/** The Kubernetes ports of one operator process. */
public interface KubernetesPorts {
  ClusterObserver observer();

  LiveVersionReader versionReader();

  UnwatchedResourceReader unwatchedReader();

  TemplateRepository templates();

  ResourceWriter writer();

  StatusWriter statusWriter();

  EventRecorder eventRecorder();

  /** Called when the process ends. */
  void close();

  /** Creates the ports for each new process. */
  interface Connector {
    /** Returns ports that call {@code onChange} when a cluster's cached state changes. */
    KubernetesPorts connect(Consumer<ClusterKey> onChange);
  }
}
