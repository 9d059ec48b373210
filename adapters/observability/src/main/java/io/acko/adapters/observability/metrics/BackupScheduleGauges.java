package io.acko.adapters.observability.metrics;

import io.acko.application.port.runtime.CronCalendar;
import io.acko.domain.backup.BackupReason;
import io.acko.domain.observation.BackupResource.Schedule;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Exports metrics about the backup schedules. The schedules are read from the cache at every
 * scrape, so a missed backup is visible even if the operator fails to reconcile its schedule.
 */
public final class BackupScheduleGauges {
  private BackupScheduleGauges() {}

  /**
   * Registers the gauges.
   *
   * @param clusters returns the clusters whose schedules are exported
   */
  public static void register(
      PrometheusRegistry registry,
      Supplier<Set<ClusterKey>> clusters,
      BackupCache cache,
      CronCalendar calendar) {
    Meters meters = new Meters(registry);
    Supplier<Stream<Schedule>> schedules = () -> active(clusters.get(), cache);
    gauge(
        meters, Metric.BACKUP_DEADLINE, schedules, one -> deadline(one, calendar).getEpochSecond());
    gauge(meters, Metric.BACKUP_SCHEDULE_READY, schedules, one -> isFailing(one) ? 0 : 1);
  }

  private static void gauge(
      Meters meters,
      Metric metric,
      Supplier<Stream<Schedule>> schedules,
      ToDoubleFunction<Schedule> value) {
    meters.gaugeWithCallback(
        metric,
        callback ->
            schedules
                .get()
                .forEach(
                    one ->
                        callback.call(
                            value.applyAsDouble(one),
                            one.cluster().namespace(),
                            one.clusterName(),
                            one.metadata().name())));
  }

  private static Stream<Schedule> active(Set<ClusterKey> clusters, BackupCache cache) {
    return clusters.stream()
        .map(ClusterKey::namespace)
        .distinct()
        .flatMap(namespace -> cache.list(namespace).known().orElse(List.of()).stream())
        .filter(Schedule.class::isInstance)
        .map(Schedule.class::cast)
        .filter(one -> !one.spec().suspend())
        .filter(one -> clusters.contains(one.cluster()) || lacksCluster(one));
  }

  /**
   * Returns whether the schedule names a cluster that does not exist. Such a schedule is exported
   * too: a misspelled {@code clusterName} prevents every backup, so it must raise an alert.
   */
  private static boolean lacksCluster(Schedule schedule) {
    return schedule.status().conditions().stream()
        .anyMatch(one -> one.reason().equals(BackupReason.CLUSTER_NOT_FOUND.text()));
  }

  /**
   * Returns when the next backup must be complete. An invalid schedule has no next run, so its
   * backup counts as due immediately.
   */
  private static Instant deadline(Schedule schedule, CronCalendar calendar) {
    Instant last = schedule.status().lastSuccessfulTime().orElse(schedule.metadata().created());
    return calendar
        .next(schedule.spec().schedule(), schedule.spec().timeZone(), last)
        .known()
        .orElse(last)
        .plus(schedule.spec().backup().job().deadline());
  }

  private static boolean isFailing(Schedule schedule) {
    return schedule.status().conditions().stream()
        .anyMatch(
            one -> one.type() == ConditionType.READY && one.status() == Condition.Status.FALSE);
  }
}
