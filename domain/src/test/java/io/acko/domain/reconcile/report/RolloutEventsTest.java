package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Statuses;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RolloutEventsTest {

  private static final String MIGRATIONS = "statistics/migrate_partitions_remaining";

  private TestCluster cluster = TestCluster.stable(3);
  private final List<String> reasons = new ArrayList<>();
  private int restarts;

  @Test
  void rollingRestartEmitsOneStartAndOneCompletion() {
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    reconcile(4);
    assertThat(cluster.status().milestones().restartStart()).isPresent();
    reconcile(40);

    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
    assertThat(cluster.status().milestones().restartStart()).isEmpty();
    assertThat(reasons)
        .contains("PDBUpdated")
        .filteredOn(reason -> reason.contains("Restart"))
        .containsExactly(
            "RollingRestartStarted",
            "PodColdRestarted",
            "PodColdRestarted",
            "PodColdRestarted",
            "RollingRestartCompleted");
  }

  @Test
  void restartCancelledBeforeFirstPodEmitsNoRestartEvents() {
    ClusterSpec original = cluster.spec();
    cluster.withSpec(TestCluster.changed(original));
    for (int i = 0; i < 5 && cluster.operatorState().journal().current().isEmpty(); i++) {
      reconcile(1);
    }
    assertThat(cluster.operatorState().journal().current()).isPresent();
    cluster.withSpec(original);
    reconcile(10);

    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
    assertThat(reasons).noneMatch(reason -> reason.contains("Restart"));
  }

  @Test
  @Tag("full")
  void rollingRestartCompletesWithoutIgnoredPod() {
    JsonValue racks = TestCluster.oneRack().with("maxIgnorablePods", JsonValue.of(1));
    cluster =
        TestCluster.stable(
            ClusterSpec.read(TestCluster.spec(4).document().with("rackConfig", racks)));
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    cluster.addPod("demo-1-0", 1, "0").server(ServerContainerState.ABSENT);
    cluster.joined("5EEE");
    reconcile(60);

    assertThat(cluster.status().milestones().restartStart()).isEmpty();
    assertThat(reasons)
        .filteredOn(reason -> reason.contains("Restart") && !reason.endsWith("Deferred"))
        .containsExactly(
            "RollingRestartStarted",
            "PodColdRestarted",
            "PodColdRestarted",
            "PodColdRestarted",
            "RollingRestartCompleted");
  }

  @Test
  void blockedRollingRestartEmitsOneDeferral() {
    cluster
        .withSpec(TestCluster.changed(cluster.spec()))
        .pod("demo-0-0")
        .responses()
        .set(MIGRATIONS, "90");
    reconcile(10);

    assertThat(reasons)
        .containsOnlyOnce("RollingRestartDeferred")
        .doesNotContain("RollingRestartStarted");
  }

  @Test
  void blockedScaleDownEmitsOneDeferral() {
    cluster
        .withUnappliedSpec(with("size", JsonValue.of(2)))
        .pod("demo-0-0")
        .responses()
        .set(MIGRATIONS, "90");
    reconcile(10);

    assertThat(reasons).containsOnlyOnce("ScaleDownDeferred");
  }

  @Test
  void pauseAndResumeEmitOneEventEach() {
    cluster.withUnappliedSpec(with("paused", JsonValue.of(true)));
    reconcile(5);
    cluster.withUnappliedSpec(with("paused", JsonValue.of(false)));
    reconcile(5);

    assertThat(reasons).containsExactly("ReconciliationPaused", "ReconciliationResumed");
  }

  @Test
  void rejectedDynamicChangeEmitsOneRollbackAndOnePermanentError() {
    cluster.withSpec(with("enableDynamicConfigUpdate", JsonValue.of(true)));
    cluster.status(Statuses.applied(cluster.status(), cluster.spec().document()));
    cluster
        .podNames()
        .forEach(pod -> cluster.pod(pod).has("set-config:context=service;proto-fd-max=", "15000"));
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    reconcile(20);

    assertThat(reasons)
        .filteredOn(reason -> !reason.equals("PDBUpdated"))
        .containsExactly(
            "DynamicConfigRollback", "PermanentError", "ConfigMapUpdated", "StatefulSetUpdated");
  }

  private ClusterSpec with(String field, JsonValue value) {
    return ClusterSpec.read(cluster.spec().document().with(field, value));
  }

  /** Runs reconciles. A restarted pod rejoins at once and migrates for two reconciles. */
  private void reconcile(int times) {
    for (int i = 0; i < times; i++) {
      for (WriteStep step : reconcileOnce()) {
        if (step instanceof WriteStep.RestartPod restart) {
          String key = "AB" + ++restarts;
          cluster.addPod(restart.pod(), cluster.spec().racks().getFirst().id(), key);
          cluster.joined(key).pod(restart.pod()).responses().set(MIGRATIONS, "90");
          reconcileOnce();
          reconcileOnce();
          cluster.joined(key);
        }
      }
    }
  }

  private List<WriteStep> reconcileOnce() {
    List<WriteStep> steps = cluster.later(Duration.ofSeconds(6)).reconcile().plan().steps();
    cluster.lastResult().events().forEach(event -> reasons.add(event.reason()));
    return steps;
  }
}
