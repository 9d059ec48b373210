package io.acko.adapters.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import io.acko.application.observer.OperatorImageObserver;
import io.acko.application.observer.TemplateResolvingObserver;
import io.acko.application.observer.UnwatchedResourceObserver;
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
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.usecase.ReconcileCluster;
import io.acko.domain.reconcile.ReconcilePlanner;

/**
 * Wires the reconcile use case to its ports. {@code acko run} combines it with the modules of the
 * real adapters, and the simulator combines it with the module of the simulated adapters.
 */
public final class CoreModule extends AbstractModule {
  private final ReconcilePlanner reconciliation;
  private final String image;

  /**
   * Creates the module.
   *
   * @param image the operator's own image
   */
  public CoreModule(ReconcilePlanner reconciliation, String image) {
    this.image = image;
    this.reconciliation = reconciliation;
  }

  @Provides
  @Singleton
  ReconcileCluster reconcileCluster(
      ClusterObserver observer,
      LiveVersionReader latest,
      UnwatchedResourceReader unwatchedReader,
      TemplateRepository templates,
      AerospikeInfoReader probe,
      AerospikeCommander control,
      ResourceWriter writer,
      StatusWriter statusWriter,
      EventRecorder events,
      LeaderStatus leadership,
      TimeSource time) {
    return new ReconcileCluster(
        reconciliation,
        new UnwatchedResourceObserver(
            new TemplateResolvingObserver(
                new OperatorImageObserver(observer, image), templates, time),
            unwatchedReader),
        unwatchedReader,
        latest,
        probe,
        control,
        writer,
        statusWriter,
        events,
        leadership,
        time);
  }
}
