package io.acko.adapters.simulation.scenario.seedrun;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.acko.adapters.simulation.kubernetes.FaultInjectingApi.Verb;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.Scenario.Profile;
import io.acko.adapters.simulation.scenario.Scenario.SetupHook;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.SimulationResult;
import io.acko.adapters.simulation.scenario.shrink.Shrinker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SeedRunnerTest {

  /** Every odd seed writes without the lease. */
  private static Scenario scenario(long seed) {
    return Scenario.basic(seed).with(seed % 2 == 0 ? SetupHook.NONE : SeedRunnerTest::unfenced);
  }

  private static void unfenced(SimulationEnvironment env) {
    env.engine()
        .after(
            Duration.ofMinutes(2),
            () -> {
              ObjectKey pod = env.user().pods().getFirst().key();
              env.operator().lease().setHeld(false);
              env.kubernetes()
                  .api()
                  .write(
                      Verb.DELETE,
                      pod,
                      () ->
                          env.kubernetes()
                              .store()
                              .delete(StoreWriter.OPERATOR, pod, WriteCondition.ANY));
              env.operator().lease().setHeld(true);
            });
  }

  @Test
  @Tag("full")
  void runsEverySeedOnceAndReportsProgress() {
    List<Long> reported = new ArrayList<>();
    SeedRunSummary summary =
        new SeedRunner(Scenario::basic, (done, _, _, _) -> reported.add(done)).run(7, 5);

    assertThat(reported).containsExactly(1L, 2L, 3L, 4L, 5L);
    assertThat(summary.seeds()).isEqualTo(5);
    assertThat(summary.failures()).isZero();
    assertThat(summary.text())
        .contains("5 seeds in ", " seeds/s, virtual:real ", "basic            5 seeds");
  }

  @Test
  @Tag("full")
  void theFailedSeedsAreNamedInOrder() {
    SeedRunSummary summary =
        new SeedRunner(SeedRunnerTest::scenario, SeedRunner.Progress.NONE).run(1, 4);

    assertThat(summary.failures()).isEqualTo(2);
    assertThat(summary.failed()).extracting(SimulationResult::seed).containsExactly(1L, 3L);
  }

  @Test
  @Tag("full")
  void reportHasReplayCommandAndShrunkRun() {
    SimulationResult failed =
        new SeedRunner(SeedRunnerTest::scenario, SeedRunner.Progress.NONE)
            .run(1, 1)
            .failed()
            .getFirst();

    assertThat(FailureReport.shrunk(failed, () -> scenario(1), new Shrinker()))
        .contains(
            "acko simulate --profile basic --seed 1\n",
            "choices left",
            "VIOLATION",
            "void hasNoViolations()")
        .containsPattern(
            Files.isDirectory(Path.of("../../.git")) ? "commit:  (?!unknown)" : "commit:  ");
  }

  @Test
  void exceptionAbortsAllRuns() {
    SeedRunner broken =
        new SeedRunner(
            seed -> {
              throw new IllegalArgumentException("seed " + seed);
            },
            SeedRunner.Progress.NONE);

    assertThatIllegalStateException()
        .isThrownBy(() -> broken.run(1, 10))
        .havingRootCause()
        .withMessageStartingWith("seed ");
  }

  @Test
  @Tag("full")
  void seedThatHangsFails() {
    Semaphore never = new Semaphore(0);
    SetupHook hanging = env -> env.engine().after(Duration.ZERO, never::acquireUninterruptibly);

    assertThatIllegalStateException()
        .isThrownBy(
            () -> SeedRunner.runWithin(Scenario.basic(7).with(hanging), Duration.ofMillis(50)))
        .withMessageStartingWith("basic seed 7 hangs");
  }

  @Test
  void mixesProfilesInFixedProportions() {
    assertThat(
            LongStream.rangeClosed(-9, 10)
                .mapToObj(ProfileMix::profile)
                .collect(Collectors.groupingBy(profile -> profile, Collectors.counting())))
        .isEqualTo(
            Map.ofEntries(
                Map.entry(Profile.SHORT, 7L),
                Map.entry(Profile.BUSY, 1L),
                Map.entry(Profile.POLICIES, 1L),
                Map.entry(Profile.MISTAKES, 1L),
                Map.entry(Profile.ROUTINE, 1L),
                Map.entry(Profile.BACKUPS, 1L),
                Map.entry(Profile.DELETES, 1L),
                Map.entry(Profile.SWARM, 3L),
                Map.entry(Profile.REVERTS, 1L),
                Map.entry(Profile.DURABILITY, 1L),
                Map.entry(Profile.CHAOS, 1L),
                Map.entry(Profile.SPEC_FUZZ, 1L)));
  }
}
