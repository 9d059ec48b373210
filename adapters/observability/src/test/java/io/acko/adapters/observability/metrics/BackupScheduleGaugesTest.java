package io.acko.adapters.observability.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.runtime.CronCalendar;
import io.acko.domain.Clusters;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.BackupMetadata;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.BackupResource.Schedule;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.BackupScheduleSpec;
import io.acko.domain.status.BackupScheduleStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.JobAttempts;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class BackupScheduleGaugesTest {
  static final CronCalendar DAILY =
      (expression, _, after) ->
          expression.equals("daily")
              ? new Reading.Known<>(after.plus(Duration.ofDays(1)))
              : new Reading.Unknown<>("invalid");

  private static final Schedule NEW = schedule("new", "demo");

  @Test
  void deadlineFollowsTheLastSuccessOrTheCreation() {
    Schedule old = withStatus(schedule("old", "demo"), Condition.Status.TRUE, "Scheduled");
    Schedule invalid = withSpec(schedule("invalid", "demo"), "schedule", JsonValue.of("never"));

    assertThat(scrape(Metric.BACKUP_DEADLINE, NEW, old, invalid))
        .isEqualTo(Map.of("new", hours(24 + 6), "old", hours(48 + 24 + 6), "invalid", hours(6)));
  }

  @Test
  void reportsFailingSchedule() {
    Schedule failing =
        withStatus(schedule("failing", "demo"), Condition.Status.FALSE, "BackupFailed");

    assertThat(scrape(Metric.BACKUP_SCHEDULE_READY, NEW, failing))
        .isEqualTo(Map.of("new", 1.0, "failing", 0.0));
  }

  @Test
  void reportsScheduleWhoseClusterDoesNotExist() {
    Schedule typo = withStatus(schedule("typo", "dmeo"), Condition.Status.FALSE, "ClusterNotFound");

    assertThat(scrape(Metric.BACKUP_SCHEDULE_READY, typo)).isEqualTo(Map.of("typo", 0.0));
  }

  @Test
  void omitsSuspendedSchedulesAndThoseOfOtherClusters() {
    Schedule suspended = withSpec(NEW, "suspend", JsonValue.of(true));

    assertThat(scrape(Metric.BACKUP_DEADLINE, suspended, schedule("other", "other"))).isEmpty();
  }

  /** Returns a daily schedule that was created at noon. */
  static Schedule schedule(String name, String cluster) {
    JsonObject metadata =
        JsonObject.ofTexts(
            Map.of(
                "namespace", Clusters.KEY.namespace(),
                "name", name,
                "creationTimestamp", Clusters.NOON.toString()));
    return new Schedule(
        BackupMetadata.read(BackupKind.SCHEDULE, JsonObject.of("metadata", metadata)),
        BackupScheduleSpec.read(
            JsonObject.ofTexts(Map.of("clusterName", cluster, "schedule", "daily"))),
        BackupScheduleStatus.NONE);
  }

  private static Schedule withSpec(Schedule one, String field, JsonValue value) {
    return new Schedule(
        one.metadata(),
        BackupScheduleSpec.read(one.spec().document().with(field, value)),
        one.status());
  }

  private static Schedule withStatus(Schedule one, Condition.Status ready, String reason) {
    Instant last = Clusters.NOON.plus(Duration.ofHours(48));
    return new Schedule(
        one.metadata(),
        one.spec(),
        new BackupScheduleStatus(
            1,
            List.of(new Condition(ConditionType.READY, ready, reason, "", 1, last)),
            JobAttempts.NONE,
            Optional.empty(),
            Optional.empty(),
            Optional.of(last),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            List.of()));
  }

  private static double hours(int hours) {
    return Clusters.NOON.plus(Duration.ofHours(hours)).getEpochSecond();
  }

  private static Map<String, Double> scrape(Metric metric, BackupResource... resources) {
    PrometheusRegistry registry = new PrometheusRegistry();
    BackupScheduleGauges.register(
        registry, () -> Set.of(Clusters.KEY), _ -> new Reading.Known<>(List.of(resources)), DAILY);
    return registry.scrape(metric.text()::equals).stream()
        .flatMap(gauge -> ((GaugeSnapshot) gauge).getDataPoints().stream())
        .collect(
            Collectors.toMap(
                point -> point.getLabels().get("schedule"), point -> point.getValue()));
  }
}
