package io.acko.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import com.google.inject.name.Named;
import io.acko.adapters.aerospike.AerospikeModule;
import io.acko.adapters.cli.command.CliServices;
import io.acko.adapters.kubernetes.KubernetesModule;
import io.acko.adapters.kubernetes.client.KubernetesSession;
import io.acko.adapters.kubernetes.client.KubernetesSettings;
import io.acko.application.port.kubernetes.BackupClient;
import io.acko.application.port.kubernetes.ClusterEditor;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.ClusterReader;
import io.acko.application.port.kubernetes.ForceRetryRequester;
import io.acko.application.port.kubernetes.JobRepository;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.usecase.EditCluster;
import io.acko.application.usecase.ForceRetry;
import io.acko.application.usecase.PlanCluster;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.reconcile.ReconcilePlanner;

/** Wires the CLI's use cases to an API server, with uncached reads and no leader election. */
public final class CliServicesModule extends AbstractModule {
  private final KubernetesSettings settings;
  private final TimeSource time;

  CliServicesModule(KubernetesSettings settings, TimeSource time) {
    this.settings = settings;
    this.time = time;
  }

  @Override
  protected void configure() {
    install(new KubernetesModule());
    install(new AerospikeModule());
    bind(TimeSource.class).toInstance(time);
    bind(KubernetesSettings.class).toInstance(settings);
  }

  @Provides
  @Singleton
  static PlanCluster plan(
      @Named(KubernetesModule.UNCACHED) ClusterObserver observer,
      @Named(KubernetesModule.UNCACHED) TemplateRepository templates,
      AerospikeInfoReader probe,
      AerospikeCommander control,
      TimeSource time) {
    return new PlanCluster(
        new ReconcilePlanner(OperatorModule.VERSION, CircuitBreakerConfig.DEFAULT),
        observer,
        templates,
        probe,
        control,
        time);
  }

  @Provides
  @Singleton
  static CliServices tool(
      ForceRetryRequester annotator,
      ClusterReader records,
      ClusterEditor editor,
      PlanCluster plan,
      BackupClient backups,
      @Named(KubernetesModule.UNCACHED) JobRepository jobs,
      UnwatchedResourceReader unwatched,
      KubernetesSession session) {
    return new CliServices(
        new ForceRetry(annotator),
        new EditCluster(records, editor),
        plan,
        records,
        backups,
        jobs,
        unwatched,
        session.namespace(),
        session::close);
  }
}
