package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.status.ChangeProgress;
import io.acko.domain.status.ChangeProgress.Sample;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The progress of a restart, a scaling or a migration. */
record ProgressStatus(
    @JsonPropertyDescription("The progress in one line, as kubectl get shows it.") String summary,
    @JsonPropertyDescription("Number of pods that were restarted, added or removed.")
        int completedPods,
    @JsonPropertyDescription(
            "Position of the pod in progress, starting at 1. If several pods are in "
                + "progress, the highest position.")
        int currentPod,
    @JsonPropertyDescription("Number of pods in the change. Zero if only partitions migrate.")
        int totalPods,
    @JsonPropertyDescription("Finished share of the change, in percent.") int percentDone,
    @JsonPropertyDescription("Partitions left to migrate, summed over all Aerospike nodes.")
        Optional<Long> remainingPartitions,
    @JsonPropertyDescription(
            "Estimated seconds until the change ends. Absent while no estimate is possible.")
        @SchemaFrom(type = Integer.class)
        Optional<Integer> secondsLeft,
    @JsonPropertyDescription("Time at which the work on the current pod began.")
        Optional<Instant> podStartTime,
    @JsonPropertyDescription("Seconds that the previous pod took, migrations included.")
        @SchemaFrom(type = Integer.class)
        Optional<Integer> secondsPerPod,
    @JsonPropertyDescription("Time from which the migration rate is measured.")
        Optional<Instant> migrationStartTime,
    @JsonPropertyDescription("Partitions left to migrate at migrationStartTime.")
        Optional<Long> migrationStartPartitions) {

  static ProgressStatus of(ChangeProgress progress) {
    return new ProgressStatus(
        progress.summary(),
        progress.completedPods(),
        progress.currentPod(),
        progress.totalPods(),
        progress.percentDone(),
        progress.remainingPartitions(),
        progress.timeLeft().map(ProgressStatus::seconds),
        progress.podStartTime(),
        progress.podDuration().map(ProgressStatus::seconds),
        progress.migrationStart().map(Sample::time),
        progress.migrationStart().map(Sample::partitions));
  }

  ChangeProgress toDomain() {
    return new ChangeProgress(
        summary,
        completedPods,
        currentPod,
        totalPods,
        percentDone,
        remainingPartitions,
        secondsLeft.map(Duration::ofSeconds),
        podStartTime,
        secondsPerPod.map(Duration::ofSeconds),
        migrationStartTime.flatMap(
            time -> migrationStartPartitions.map(count -> new Sample(time, count))));
  }

  private static int seconds(Duration time) {
    return Math.clamp(time.toSeconds(), 0, Integer.MAX_VALUE);
  }
}
