package io.acko.adapters.observability.metrics;

import io.acko.adapters.observability.metrics.WorkQueueStats.QueueSnapshot;
import io.acko.application.port.runtime.LeaderStatus;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmRuntimeInfoMetric;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.function.ToDoubleFunction;

/** Exports the work queue, leadership, version and JVM metrics. */
public final class ProcessGauges {
  private static final double MILLIS = 1000.0;

  private ProcessGauges() {}

  public static void register(
      PrometheusRegistry registry, WorkQueueStats queue, LeaderStatus leadership, String version) {
    Meters meters = new Meters(registry);
    queue(meters, Metric.QUEUE_CLUSTERS, queue, QueueSnapshot::clusters);
    queue(meters, Metric.QUEUE_RUNNING, queue, QueueSnapshot::running);
    queue(meters, Metric.QUEUE_OVERDUE, queue, now -> now.overdue().toMillis() / MILLIS);
    queue(meters, Metric.QUEUE_DEPTH, queue, QueueSnapshot::waiting, Metric.CONTROLLER);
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
      WorkQueueStats queue,
      ToDoubleFunction<QueueSnapshot> value,
      String... labels) {
    meters.gaugeWithCallback(
        metric, callback -> callback.call(value.applyAsDouble(queue.snapshot()), labels));
  }
}
