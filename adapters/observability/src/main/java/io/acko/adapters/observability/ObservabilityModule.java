package io.acko.adapters.observability;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import io.acko.adapters.observability.http.HealthCheck;
import io.acko.adapters.observability.http.HttpTelemetryEndpoint;
import io.acko.adapters.observability.http.TelemetryEndpoint;
import io.acko.adapters.observability.logging.LoggingListener;
import io.acko.adapters.observability.metrics.ApiRequests;
import io.acko.adapters.observability.metrics.BackupCache;
import io.acko.adapters.observability.metrics.BackupScheduleGauges;
import io.acko.adapters.observability.metrics.CertificateGauges;
import io.acko.adapters.observability.metrics.MetricsListener;
import io.acko.adapters.observability.metrics.ProcessGauges;
import io.acko.adapters.observability.metrics.UnreadableObjects;
import io.acko.adapters.observability.metrics.WatchAges;
import io.acko.adapters.observability.tracing.TracingConfig;
import io.acko.adapters.observability.tracing.TracingListener;
import io.acko.application.port.runtime.CertificateMetrics;
import io.acko.application.port.runtime.CronCalendar;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.port.runtime.ReconcileExecutor.WorkQueueState;
import io.acko.application.port.runtime.ReconcileListener;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Binds the reconcile listeners and the telemetry endpoint. Requires bindings for {@link
 * HealthCheck}, {@link WatchAges}, {@link UnreadableObjects}, {@link Executor}, {@link
 * ApiRequests}, a supplier of {@link WorkQueueState}, {@link BackupCache}, {@link CronCalendar} and
 * {@link LeaderStatus}.
 */
public final class ObservabilityModule extends AbstractModule {
  private final int port;
  private final String version;

  /**
   * Creates the module.
   *
   * @param port the port for metrics and health probes; 0 disables them
   * @param version the operator version
   */
  public ObservabilityModule(int port, String version) {
    this.port = port;
    this.version = version;
  }

  @Provides
  @Singleton
  PrometheusRegistry registry() {
    return new PrometheusRegistry();
  }

  @Provides
  @Singleton
  MetricsListener metrics(PrometheusRegistry registry) {
    return new MetricsListener(registry);
  }

  @Provides
  @Singleton
  ReconcileListener listener(MetricsListener metrics) {
    List<ReconcileListener> listeners = new ArrayList<>();
    listeners.add(new LoggingListener());
    listeners.add(metrics);
    if (TracingConfig.isEnabled(System.getenv())) {
      TracingListener.configured(version, Map.of()).ifPresent(listeners::add);
    }
    return new CompositeListener(listeners);
  }

  @Provides
  @Singleton
  CertificateMetrics certificates(PrometheusRegistry registry) {
    return new CertificateGauges(registry);
  }

  @Provides
  @Singleton
  TelemetryEndpoint endpoint(
      PrometheusRegistry registry,
      HealthCheck health,
      WatchAges watches,
      UnreadableObjects unreadable,
      Executor exchanges,
      ApiRequests requests,
      Supplier<WorkQueueState> queue,
      LeaderStatus leadership,
      MetricsListener metrics,
      BackupCache backups,
      CronCalendar calendar) {
    BackupScheduleGauges.register(registry, metrics::clusters, backups, calendar);
    ProcessGauges.register(registry, queue, leadership, version);
    ProcessGauges.registerWatches(registry, watches, unreadable);
    ProcessGauges.registerRequests(registry, requests);
    return new HttpTelemetryEndpoint(port, registry, health, exchanges);
  }
}
