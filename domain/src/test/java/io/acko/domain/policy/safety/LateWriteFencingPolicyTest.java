package io.acko.domain.policy.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.disruption.PdbEvictionState;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LateWriteFencingPolicyTest {

  private static final Duration LONG = Duration.ofMinutes(1);
  private static final ObjectRef POD = new ObjectRef(ObjectKind.POD, "demo-0-2");
  private static final ObjectRef SET = new ObjectRef(ObjectKind.STATEFUL_SET, "demo-0");
  private static final ClusterSpec CHANGED = TestCluster.changed(TestCluster.spec(3));

  private static TestCluster announcing(ClusterSpec desired) {
    TestCluster cluster = TestCluster.stable(3).withSpec(desired);
    cluster.reconcile();
    cluster.reconcile();
    assertThat(cluster.operatorState().journal().current()).isPresent();
    return cluster;
  }

  private static ClusterSpec with(ClusterSpec spec, String flag) {
    return ClusterSpec.read(spec.document().with(flag, JsonValue.of(true)));
  }

  /** Returns the fences and disruptions of the next few reconciles, in order. */
  private static List<String> actions(TestCluster cluster) {
    return IntStream.range(0, 6)
        .mapToObj(_ -> cluster.later(LONG).reconcile().plan().steps())
        .flatMap(List::stream)
        .filter(step -> step.disrupts() || step instanceof WriteStep.Annotate)
        .map(step -> (step.disrupts() ? "take " : "revoke ") + step.target())
        .distinct()
        .toList();
  }

  @Test
  void fencesRestartBeforeScaleDown() {
    TestCluster cluster = announcing(CHANGED).withSpec(TestCluster.spec(2));

    assertThat(actions(cluster)).containsExactly("revoke " + POD, "take " + SET);
    assertThat(cluster.operatorState().journal().cancelled()).isEmpty();
  }

  @Test
  void fencesScaleDownBeforeRestart() {
    assertThat(actions(announcing(TestCluster.spec(2)).withSpec(CHANGED)))
        .containsExactly("revoke " + SET, "take " + POD);
  }

  @Test
  void fencesWhilePaused() {
    TestCluster cluster = announcing(CHANGED).withUnappliedSpec(with(CHANGED, "paused"));

    assertThat(actions(cluster)).containsExactly("revoke " + POD);
    assertThat(actions(cluster.withSpec(TestCluster.spec(3)))).isEmpty();
  }

  @Test
  void blocksDisruptionsUntilFenced() {
    TestCluster cluster = announcing(CHANGED).withSpec(TestCluster.spec(2));

    for (int run = 0; run < 6; run++) {
      assertThat(cluster.later(LONG).reconcile(new StepOutcome.Conflict("changed")).plan().steps())
          .noneMatch(WriteStep::disrupts);
    }
    assertThat(cluster.operatorState().journal().cancelled()).isNotEmpty();
  }

  @Test
  void newClusterKeyNeedsNoFence() {
    assertThat(actions(announcing(CHANGED).joined("5EEE"))).containsExactly("take " + POD);
  }

  @Test
  void skipsTargetsThatAreGone() {
    TestCluster cluster = announcing(CHANGED).withSpec(TestCluster.spec(3));
    cluster.reconcile();
    assertThat(cluster.operatorState().journal().cancelled()).isNotEmpty();

    assertThat(actions(cluster.without(POD.name()))).isEmpty();
    assertThat(cluster.operatorState().journal().cancelled()).isEmpty();
  }

  @Test
  void blocksEvictionsAndCompletionUntilFenced() {
    TestCluster cluster = announcing(CHANGED).withSpec(TestCluster.spec(3));
    cluster.reconcile();

    assertThat(PdbEvictionState.of(cluster.safety(), ReconcileDelays.DEFAULT))
        .isEqualTo(PdbEvictionState.BLOCKED);
    assertThat(cluster.status().phase().orElseThrow()).isNotEqualTo(ClusterPhase.COMPLETED);
  }

  @Test
  void tracksScaleDownThatPrecedesItsFence() {
    TestCluster cluster = announcing(TestCluster.spec(2));
    cluster.withUnappliedSpec(with(cluster.spec(), "paused")).reconcile();

    cluster.replicas(SET.name(), 2).reconcile();

    assertThat(cluster.operatorState().journal().scaleDown()).isPresent();
    assertThat(cluster.operatorState().journal().cancelled()).isEmpty();
  }
}
