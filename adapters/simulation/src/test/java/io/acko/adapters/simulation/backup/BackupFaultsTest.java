package io.acko.adapters.simulation.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.Simulation;
import io.acko.application.port.kubernetes.JobRepository;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.observation.ObservedJob;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Injects a fault at every write of a backup, a restore and a retention. */
class BackupFaultsTest {

  private static final UnaryOperator<JobRepository> NO_BUG = UnaryOperator.identity();

  enum Fault {
    KILL_SERVER,
    DELETE_JOB,
    DELETE_POD,
    KILL_OPERATOR,
    LOSE_RESPONSE
  }

  enum Workload {
    BACKUP,
    RESTORE,
    RETENTION
  }

  @ParameterizedTest
  @EnumSource
  @Tag("nightly")
  @Tag("crashes")
  void backupSurvivesAFaultAtEveryWrite(Fault fault) {
    assertThat(violations(Workload.BACKUP, fault, NO_BUG)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("nightly")
  @Tag("crashes")
  void restoreSurvivesAFaultAtEveryWrite(Fault fault) {
    assertThat(violations(Workload.RESTORE, fault, NO_BUG)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"DELETE_JOB", "KILL_OPERATOR", "LOSE_RESPONSE"})
  @Tag("nightly")
  @Tag("crashes")
  void scheduleSurvivesAFaultAtEveryWrite(Fault fault) {
    assertThat(violations(Workload.RETENTION, fault, NO_BUG)).isEmpty();
  }

  @Test
  @Tag("full")
  void detectsAJobThatSkipsTheClusterCheck() {
    UnaryOperator<JobRepository> bug =
        new JobBug(BackupFaultsTest::withoutClusterCheck, UnaryOperator.identity());

    assertThat(violations(Workload.BACKUP, Fault.KILL_SERVER, bug))
        .anyMatch(one -> one.contains("lacks records"));
  }

  @Test
  @Tag("full")
  void randomSeedsCatchARetentionThatToleratesEveryDrop() {
    InjectedBug bug =
        new InjectedBug() {
          @Override
          public JobRepository onJobs(JobRepository jobs) {
            return new JobBug(BackupFaultsTest::withAnyDropTolerated, UnaryOperator.identity())
                .apply(jobs);
          }
        };

    assertThat(
            LongStream.range(1, 200)
                .mapToObj(
                    seed -> Simulation.run(Scenario.of(Scenario.Profile.BACKUPS, seed).with(bug)))
                .anyMatch(result -> result.violations().toString().contains("the last backup")))
        .isTrue();
  }

  private static JsonObject withAnyDropTolerated(JsonObject job) {
    return JsonParser.parse(JsonPrinter.print(job).replaceAll("(maxDropPercent\\W+)\\d+", "$1100"))
        .orElseThrow()
        .asMap();
  }

  @Test
  @Tag("full")
  void detectsAnOperatorThatOverlooksThePodOfADeletedJob() {
    UnaryOperator<JobRepository> bug =
        new JobBug(
            UnaryOperator.identity(), seen -> seen.job().isEmpty() ? ObservedJob.NONE : seen);

    assertThat(violations(Workload.BACKUP, Fault.DELETE_JOB, bug))
        .anyMatch(one -> one.contains("two Jobs"));
  }

  @Test
  @Tag("full")
  void restoreDoesNotBelieveAJobThatOverstatesItsCount() {
    WhiteBoxCluster cluster = BackupFixture.newCluster();
    JobBug bug = new JobBug(UnaryOperator.identity(), BackupFaultsTest::overstated);

    cluster.run(
        _ -> {
          BackupFixture fixture = BackupFixture.withBackup(cluster, bug);
          fixture.awaitReason(
              fixture.restoreNewest("one"), "RetryPending: Namespace test has only 40 of the 41");
        });
  }

  private static List<String> violations(
      Workload workload, Fault fault, UnaryOperator<JobRepository> bug) {
    WhiteBoxCluster cluster = BackupFixture.newCluster();
    BackupFixture fixture =
        workload == Workload.RESTORE
            ? BackupFixture.withBackup(cluster, bug)
            : BackupFixture.withRecords(cluster, bug);
    List<String> violations = new ArrayList<>();
    cluster.run(_ -> violations.addAll(sweep(fixture, workload, fault)));
    return violations;
  }

  /** Runs the workload once for each write, until the first run that violates an invariant. */
  private static List<String> sweep(BackupFixture fixture, Workload workload, Fault fault) {
    AtomicInteger remaining = inject(fixture, fault);
    for (int write = 1; ; write++) {
      remaining.set(write);
      switch (workload) {
        case BACKUP -> fixture.await(fixture.backup("one"), BackupPhase.COMPLETED);
        case RESTORE -> restore(fixture);
        case RETENTION -> applyRetention(fixture);
      }
      fixture.cluster.await(
          () ->
              fixture.objects.list(Kinds.JOB).isEmpty()
                  && fixture.objects.list(Kinds.JOB_POD).isEmpty());
      boolean faultFree = remaining.getAndSet(0) > 0;
      fixture.checkStore();
      if (faultFree || !fixture.violations.isEmpty()) {
        String where = "write " + write + ": ";
        assertThat(faultFree && write < 8).as("too few writes were counted").isFalse();
        return fixture.violations.stream().map(where::concat).toList();
      }
      reset(fixture, workload);
    }
  }

  /** Reuses the cluster, because starting one takes longer than a run. */
  private static void reset(BackupFixture fixture, Workload workload) {
    Stream.of(BackupKind.values()).forEach(kind -> fixture.deleteAll(kind.kind()));
    fixture.cluster.advance(Duration.ofSeconds(15));
    fixture.cluster.awaitPhase(ClusterPhase.COMPLETED);
    if (workload == Workload.RESTORE) {
      fixture.deleteRecords();
    } else {
      fixture.store.directories().forEach(fixture.store::remove);
    }
  }

  /** Returns the number of writes that remain until the fault, for the caller to set. */
  private static AtomicInteger inject(BackupFixture fixture, Fault fault) {
    AtomicInteger remaining = new AtomicInteger();
    if (fault == Fault.LOSE_RESPONSE) {
      fixture
          .cluster
          .env()
          .kubernetes()
          .api()
          .add(
              (_, key) ->
                  BackupFixture.KINDS.contains(key.kind()) && remaining.decrementAndGet() == 0
                      ? Optional.of(ApiFault.timeout().butApplied())
                      : Optional.empty());
      return remaining;
    }
    fixture.objects.listen(
        change -> {
          if (BackupFixture.KINDS.contains(change.key().kind())
              && remaining.decrementAndGet() == 0) {
            switch (fault) {
              case KILL_SERVER -> killServer(fixture);
              case DELETE_JOB -> fixture.deleteAll(Kinds.JOB);
              case DELETE_POD -> fixture.deleteAll(Kinds.JOB_POD);
              case KILL_OPERATOR, LOSE_RESPONSE -> fixture.killOperator();
            }
          }
        });
    return remaining;
  }

  /** The last write of a restore is too late: the kill would only lose restored records. */
  private static void killServer(BackupFixture fixture) {
    if (fixture.objects.list(BackupKind.RESTORE.kind()).stream()
        .noneMatch(one -> fixture.status(one.key(), "phase").equals("Completed"))) {
      fixture.cluster.env().kubernetes().crash(fixture.cluster.env().user().pods().getLast().key());
    }
  }

  private static void restore(BackupFixture fixture) {
    fixture.await(fixture.restoreNewest("one"), BackupPhase.COMPLETED);
    fixture.require(
        BackupFixture.KEYS.stream().allMatch(key -> fixture.read(key).isPresent()),
        "a completed restore lacks records");
  }

  private static void applyRetention(BackupFixture fixture) {
    List<String> old = List.of("20200101T000000Z-hourly-1", "20200102T000000Z-hourly-2");
    old.forEach(id -> fixture.addBackup(id, "hourly"));
    ObjectKey schedule = fixture.schedule();
    int minute =
        fixture.cluster.env().engine().now().plusSeconds(61).atZone(ZoneOffset.UTC).getMinute();
    fixture.patch(schedule, "{\"spec\":{\"schedule\":\"" + minute + " * * * *\"}}");
    fixture.cluster.await(() -> !fixture.store.complete().contains(old.getFirst()));
    fixture.require(
        !fixture.store.complete().getLast().equals(old.getLast()),
        "a backup was deleted before a newer one");
    fixture.cluster.await(() -> !fixture.store.directories().contains(old.getFirst()));
    fixture.cluster.await(() -> fixture.status(schedule, "activeJob").isEmpty());
    fixture.require(fixture.store.complete().size() == 2, "the store does not have two backups");
    fixture.require(
        fixture.objects.list(BackupKind.BACKUP.kind()).size() == 1,
        "the schedule has not created exactly one backup");
  }

  private static JsonObject withoutClusterCheck(JsonObject job) {
    List<JsonObject> containers =
        job.map("spec").map("template").map("spec").list("initContainers").maps().stream()
            .filter(container -> !container.text("name").equals(Optional.of("check-cluster")))
            .toList();
    JsonObject pod =
        JsonObject.of("spec", JsonObject.of("initContainers", JsonArray.of(containers)));
    return job.overlaidBy(JsonObject.of("spec", JsonObject.of("template", pod)));
  }

  private static ObservedJob overstated(ObservedJob seen) {
    return new ObservedJob(
        seen.job(),
        seen.pods().stream()
            .map(pod -> JsonPrinter.print(pod).replaceAll("(written)(\\W+)\\d+", "$1$241"))
            .map(text -> JsonParser.parse(text).orElseThrow().asMap())
            .toList(),
        Optional.empty());
  }

  /** Changes the Jobs that the operator creates, or what it reads of them. */
  private record JobBug(UnaryOperator<JsonObject> onCreate, UnaryOperator<ObservedJob> onRead)
      implements UnaryOperator<JobRepository> {

    @Override
    public JobRepository apply(JobRepository real) {
      return new JobRepository() {
        @Override
        public Reading<ObservedJob> read(String namespace, String name, Uid owner) {
          return real.read(namespace, name, owner).map(onRead);
        }

        @Override
        public StepOutcome create(JsonObject job) {
          return real.create(onCreate.apply(job));
        }

        @Override
        public StepOutcome delete(String namespace, String name, Uid job) {
          return real.delete(namespace, name, job);
        }
      };
    }
  }
}
