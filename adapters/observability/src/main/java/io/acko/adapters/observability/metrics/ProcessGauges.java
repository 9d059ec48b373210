package io.acko.adapters.observability.metrics;

import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.port.runtime.ReconcileExecutor.WorkQueueState;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmRuntimeInfoMetric;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** Exports the work queue, leadership, version, API client and JVM metrics. */
public final class ProcessGauges {
  private static final double MILLIS = 1000.0;

  private ProcessGauges() {}

  public static void register(
      PrometheusRegistry registry,
      Supplier<WorkQueueState> queue,
      LeaderStatus leadership,
      String version) {
    Meters meters = new Meters(registry);
    queue(meters, Metric.QUEUE_CLUSTERS, queue, WorkQueueState::clusters);
    queue(meters, Metric.QUEUE_RUNNING, queue, WorkQueueState::running);
    queue(meters, Metric.QUEUE_OVERDUE, queue, now -> now.overdue().toMillis() / MILLIS);
    queue(meters, Metric.QUEUE_DEPTH, queue, WorkQueueState::waiting, Metric.CONTROLLER);
    queue(
        meters,
        Metric.LONGEST_RECONCILE,
        queue,
        now -> now.longest().toMillis() / MILLIS,
        Metric.CONTROLLER);
    meters.gaugeWithCallback(
        Metric.LEADER, callback -> callback.call(leadership.isLeader() ? 1 : 0));
    meters.gaugeWithCallback(
        Metric.RUNTIME_LEADER,
        callback -> callback.call(leadership.isLeader() ? 1 : 0, Metric.CONTROLLER));
    meters.gauge(Metric.BUILD_INFO).labelValues(version).set(1);
    registerJvmMetrics(registry);
  }

  /** Registers only the JVM metrics that common dashboards use, to keep scrapes fast. */
  static void registerJvmMetrics(PrometheusRegistry registry) {
    ProcessMetrics.builder().register(registry);
    JvmRuntimeInfoMetric.builder().register(registry);
    JvmMemoryMetrics.builder().register(registry);
    JvmGarbageCollectorMetrics.builder().register(registry);
    JvmThreadsMetrics.builder().register(registry);
  }

  private static void queue(
      Meters meters,
      Metric metric,
      Supplier<WorkQueueState> queue,
      ToDoubleFunction<WorkQueueState> value,
      String... labels) {
    meters.gaugeWithCallback(
        metric, callback -> callback.call(value.applyAsDouble(queue.get()), labels));
  }

  /**
   * Exports the time since each informer cache was last confirmed to be current, which reveals a
   * stalled watch. Also exports which cached objects could not be read completely.
   */
  public static void registerWatches(
      PrometheusRegistry registry, WatchAges watches, UnreadableObjects unreadable) {
    new Meters(registry)
        .gaugeWithCallback(
            Metric.UNREADABLE_OBJECT,
            callback ->
                unreadable.list().forEach(one -> callback.call(1, one.toArray(String[]::new))));
    new Meters(registry)
        .gaugeWithCallback(
            Metric.WATCH_AGE,
            callback ->
                watches
                    .byKind()
                    .forEach((kind, age) -> callback.call(age.toMillis() / MILLIS, kind)));
  }

  /** Exports the number of API server requests. */
  public static void registerRequests(PrometheusRegistry registry, ApiRequests requests) {
    new Meters(registry)
        .counterWithCallback(
            Metric.API_REQUESTS,
            callback ->
                requests.forEach(
                    (verb, resource, code, count) ->
                        callback.call((double) count, verb, resource, code)));
  }
}
