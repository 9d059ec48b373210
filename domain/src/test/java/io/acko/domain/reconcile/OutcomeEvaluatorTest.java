package io.acko.domain.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a pass comes to whose view may be old, or that did not write all there is to write. */
class OutcomeEvaluatorTest {
  private static final StepOutcome LOST = new StepOutcome.Conflict("409");
  private final TestCluster world = TestCluster.calm(3);

  @Test
  void aChangeThatLostItsRaceIsNotCompleted() {
    world.withoutObject(world.view().resource().names().configMap(0)).pass(LOST);

    assertThat(world.status().phase().orElseThrow()).isNotEqualTo(ClusterPhase.COMPLETED);
  }

  @Test
  void aChangeThatTheBudgetLeftToTheNextPassIsNotCompleted() {
    TestCluster announcing = world.copy();
    announcing.wanting(TestCluster.changed(world.spec())).pass();
    world.later(Duration.ofSeconds(1)).ledger(announcing.ledger());
    world.withoutObject(world.view().resource().names().configMap(0));

    assertThat(world.pass().plan().steps())
        .extracting(step -> step.target().kind())
        .containsExactly(ObjectKind.POD_DISRUPTION_BUDGET);
    assertThat(world.status().phase().orElseThrow()).isNotEqualTo(ClusterPhase.COMPLETED);
  }

  @Test
  void aWriteThatKeepsLosingItsRaceIsTriedLessAndLessOften() {
    world.withoutObject(world.view().resource().names().configMap(0));
    List<Long> waits = new ArrayList<>();
    for (int i = 0; i < 7; i++) {
      world.pass(LOST);
      Duration wait = Duration.between(world.now(), world.settled().requeue().at().orElseThrow());
      waits.add(wait.toMillis());
      world.later(wait);
    }

    assertThat(waits).containsExactly(500L, 500L, 1_000L, 2_000L, 4_000L, 8_000L, 8_000L);
  }

  @Test
  void aSuccessfulTrialEmitsTheResetEvent() {
    world.withoutObject(world.view().resource().names().configMap(0));
    world.pass(
        new StepOutcome.Failed(new Failure.Rejected(FailureReason.REFUSED_BY_API_SERVER, "no")));
    world.later(Duration.ofHours(1)).pass();

    assertThat(world.settled().notices())
        .extracting(ClusterEvent::reason)
        .contains("CircuitBreakerReset");
  }

  @Test
  void anOverdueWaitIsTheSameEventWhicheverStatusWasWrittenMeanwhile() {
    world.wanting(TestCluster.changed(world.spec())).pod("demo-0-0").silent();
    world.pass();
    TestCluster old = world.copy();
    world.status(world.status().reconciledAt(Optional.of(world.now().plusSeconds(30))));

    assertThat(overdue(old, 31)).hasSize(1).isEqualTo(overdue(world, 32));
  }

  private static List<String> overdue(TestCluster seen, int minutesLater) {
    seen.later(Duration.ofMinutes(minutesLater)).pass();
    return seen.settled().notices().stream()
        .filter(notice -> notice.reason().equals("DisruptionOverdue"))
        .map(ClusterEvent::once)
        .toList();
  }
}
