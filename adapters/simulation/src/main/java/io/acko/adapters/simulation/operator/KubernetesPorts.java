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

/** The ports by which one process of the operator reaches Kubernetes, by whatever way. */
public interface KubernetesPorts {
  ClusterObserver observer();

  LiveVersionReader latest();

  UnwatchedResourceReader surveyor();

  TemplateRepository templates();

  ResourceWriter writer();

  StatusWriter statusWriter();

  EventRecorder notices();

  /** The process ends. */
  void close();

  /** Connects each process anew. */
  interface Connector {
    /** Ports that tell of every cluster whose view changed. */
    KubernetesPorts connect(Consumer<ClusterKey> onChange);
  }
}
