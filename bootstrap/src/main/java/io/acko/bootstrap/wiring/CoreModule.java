package io.acko.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import io.acko.application.port.ClusterObserver;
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
import io.acko.application.reconcile.ReconcileCluster;
import io.acko.application.shard.ShardedClusters;
import io.acko.application.survey.SurveyedClusters;
import io.acko.application.template.TemplatedClusters;
import io.acko.domain.cluster.ClusterKey;
import io.acko.domain.reconciliation.Reconciliation;
import java.util.function.Predicate;

/**
 * Wires the reconcile use case to its ports. {@code acko run} combines it with the modules of the
 * real adapters, and {@code acko simulate} with the module of the simulation.
 *
 * <p>Besides the ports it requires a {@code Predicate<ClusterKey>} that selects the clusters of
 * this operator's shard.
 */
final class CoreModule extends AbstractModule {
  private final Reconciliation reconciliation;

  CoreModule(Reconciliation reconciliation) {
    this.reconciliation = reconciliation;
  }

  @Provides
  @Singleton
  ReconcileCluster reconcileCluster(
      ClusterObserver observer,
      Predicate<ClusterKey> shard,
      LatestVersions latest,
      Surveyor surveyor,
      TemplateCatalog templates,
      NodeProbe probe,
      NodeControl control,
      ClusterWriter writer,
      StatusWriter statusWriter,
      NoticeBoard notices,
      Leadership leadership,
      Timekeeper time) {
    return new ReconcileCluster(
        reconciliation,
        new SurveyedClusters(
            new TemplatedClusters(new ShardedClusters(observer, shard), templates, time), surveyor),
        latest,
        probe,
        control,
        writer,
        statusWriter,
        notices,
        leadership,
        time);
  }
}
