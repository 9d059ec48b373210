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
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Regression tests for known status reporting bugs, tagged with their IDs. */
class KnownStatusBugsTest {
  private static final StepOutcome FAILED =
      new StepOutcome.Failed(new Failure.Rejected(FailureReason.API_SERVER_ERROR, "boom"));

  private static Condition.Status truth(TestCluster cluster, ConditionType type) {
    return cluster.status().condition(type).orElseThrow().status();
  }

  /** Migrations may take a day. */
  @Test
  @Tag("B086")
  void longWaitIsNotFailure() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    cluster.pod("demo-0-0").responses().set("statistics/migrate_partitions_remaining", "4000");
    for (int hour = 0; hour < 16; hour++) {
      cluster.reconcile();
      cluster.later(Duration.ofHours(1));
    }
    assertThat(cluster.status().failedReconcileCount()).isZero();
    assertThat(cluster.status().breaker().isClean()).isTrue();
    assertThat(cluster.status().problem(Reason.DISRUPTION_OVERDUE)).isPresent();
  }

  @Test
  @Tag("F006")
  void clearsErrorAfterCorrection() {
    TestCluster cluster = TestCluster.stable(3);
    ClusterSpec good = cluster.spec();
    JsonObject config = good.aerospikeConfig().orElseThrow().with("xdr", JsonObject.EMPTY);
    cluster
        .withUnappliedSpec(ClusterSpec.read(good.document().with("aerospikeConfig", config)))
        .reconcile();
    assertThat(cluster.status().lastReconcileError()).contains("xdr");
    cluster.withUnappliedSpec(good).reconcile();
    assertThat(cluster.status().lastReconcileError()).isEmpty();
    assertThat(cluster.status().failedReconcileCount()).isZero();
  }

  @Test
  @Tag("F098")
  void warningIsConditionNotRepeatedEvent() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.withSpec(
        ClusterSpec.read(
            cluster
                .spec()
                .document()
                .with("disablePDB", JsonValue.of(true))
                .with("maxUnavailable", JsonValue.of(2))));
    List<ClusterEvent> events = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      cluster.reconcile();
      events.addAll(cluster.lastResult().events());
      cluster.later(Duration.ofMinutes(1));
    }
    assertThat(truth(cluster, ConditionType.SPEC_WARNINGS)).isEqualTo(Condition.Status.TRUE);
    assertThat(events).noneMatch(event -> event.message().contains("maxUnavailable"));
  }

  /** A failure occurred while the clock was a day ahead. */
  @Test
  void discardsBackoffWrittenWithWrongClock() {
    TestCluster cluster = TestCluster.stable(3);
    cluster
        .withUnappliedSpec(TestCluster.changed(cluster.spec()))
        .later(Duration.ofDays(1))
        .reconcile(FAILED);
    assertThat(cluster.status().phaseReason()).startsWith("Retrying");
    cluster.pod("demo-0-0").unreachable();
    cluster.later(Duration.ofDays(-1));
    for (int i = 0; i < 3; i++) {
      cluster.reconcile();
      cluster.later(Duration.ofSeconds(1));
    }
    assertThat(cluster.status().phaseReason()).contains("demo-0-0").doesNotContain("Retrying");
    assertThat(cluster.lastResult().requeue().at().orElseThrow())
        .isBefore(cluster.now().plus(Duration.ofMinutes(2)));
  }
}
