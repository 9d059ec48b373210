package io.acko.domain.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Faults in what is told and counted while a cluster is not as wanted, each by its number. */
class KnownFaultsOfWaitingTest {
  private static final StepOutcome FAILED =
      new StepOutcome.Failed(new Failure.Rejected(FailureReason.API_SERVER_ERROR, "boom"));

  private static Condition.Status truth(TestCluster world, ConditionType type) {
    return world.status().condition(type).orElseThrow().truth();
  }

  /** Records may move for a day. It is told, and counts against nobody. */
  @Test
  @Tag("B086")
  void whatTakesLongIsNoFailure() {
    TestCluster world = TestCluster.calm(3);
    world.wanting(TestCluster.changed(world.spec()));
    world.pod("demo-0-0").answers().set("statistics/migrate_partitions_remaining", "4000");
    for (int hour = 0; hour < 16; hour++) {
      world.pass();
      world.later(Duration.ofHours(1));
    }
    assertThat(world.status().failedReconcileCount()).isZero();
    assertThat(world.status().breaker().isClean()).isTrue();
    assertThat(truth(world, ConditionType.DISRUPTION_OVERDUE)).isEqualTo(Condition.Status.TRUE);
  }

  @Test
  @Tag("F006")
  void aMistakeThatIsCorrectedIsToldNoMore() {
    TestCluster world = TestCluster.calm(3);
    ClusterSpec good = world.spec();
    JsonObject config = good.aerospikeConfig().orElseThrow().with("xdr", JsonObject.EMPTY);
    world.wantingOnly(ClusterSpec.read(good.document().with("aerospikeConfig", config))).pass();
    assertThat(world.status().lastReconcileError()).contains("xdr");
    world.wantingOnly(good).pass();
    assertThat(world.status().lastReconcileError()).isEmpty();
    assertThat(world.status().failedReconcileCount()).isZero();
  }

  @Test
  @Tag("F098")
  void aWarningIsAConditionAndNoEventOfEachPass() {
    TestCluster world = TestCluster.calm(3);
    world.wanting(
        ClusterSpec.read(
            world
                .spec()
                .document()
                .with("disablePDB", JsonValue.of(true))
                .with("maxUnavailable", JsonValue.of(2))));
    List<ClusterEvent> told = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      world.pass();
      told.addAll(world.settled().notices());
      world.later(Duration.ofMinutes(1));
    }
    assertThat(truth(world, ConditionType.SPEC_WARNINGS)).isEqualTo(Condition.Status.TRUE);
    assertThat(told).noneMatch(notice -> notice.message().contains("maxUnavailable"));
  }

  /** The clock was a day ahead for a moment, and a failure fell into it. */
  @Test
  void aWaitThatAWrongClockWroteIsNeitherKeptNorTold() {
    TestCluster world = TestCluster.calm(3);
    world.wantingOnly(TestCluster.changed(world.spec())).later(Duration.ofDays(1)).pass(FAILED);
    assertThat(world.status().phaseReason()).startsWith("Retrying");
    world.pod("demo-0-0").silent();
    world.later(Duration.ofDays(-1));
    for (int i = 0; i < 3; i++) {
      world.pass();
      world.later(Duration.ofSeconds(1));
    }
    assertThat(world.status().phaseReason()).contains("demo-0-0").doesNotContain("Retrying");
    assertThat(world.settled().requeue().at().orElseThrow())
        .isBefore(world.now().plus(Duration.ofMinutes(2)));
  }
}
