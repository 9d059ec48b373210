package io.acko.domain.policy.rollout;

import static io.acko.domain.policy.ScaleDowns.completeRemoval;
import static io.acko.domain.policy.ScaleDowns.next;
import static io.acko.domain.policy.ScaleDowns.rescale;
import static io.acko.domain.policy.ScaleDowns.scalingDown;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScaleDownVerificationPolicyTest {

  @Test
  void statusDoesNotWaitForTheRemovedPod() {
    TestCluster cluster =
        TestCluster.stable(TestCluster.withReplicationFactor(TestCluster.spec(3), 1), 1)
            .withSpec(TestCluster.withReplicationFactor(TestCluster.spec(2), 1))
            .allowDataLoss("test");
    completeRemoval(cluster, rescale(cluster), "A1");

    assertThat(cluster.status().problems())
        .extracting(problem -> problem.advice().text())
        .anyMatch(action -> action.startsWith("a scale-down has removed demo-0-2"))
        .noneMatch(action -> action.contains("rejoin"));
  }

  @Test
  @Tag("B102")
  void clearsRemovedNodeFromSeeds() {
    TestCluster cluster = scalingDown(4, 3);
    completeRemoval(cluster, rescale(cluster), "A1");
    WriteStep.SendInfoCommands step =
        (WriteStep.SendInfoCommands) next(cluster, Duration.ofMinutes(1)).getFirst();
    assertThat(step.commands())
        .containsExactly(
            new AdminCommand.TipClear(
                List.of(
                    new HostAndPort("demo-0-3.demo.data.svc", 3002),
                    new HostAndPort("demo-0-3.demo.data.svc.cluster.local", 3002))),
            new AdminCommand.AlumniReset());
  }

  @Test
  @Tag("full")
  void retriesTipClearBeforeNextRemoval() {
    TestCluster cluster = scalingDown(5, 3);
    completeRemoval(cluster, rescale(cluster), "A1");
    StepOutcome silence = new StepOutcome.Deferred("no answer", Duration.ofSeconds(5));
    for (int i = 0; i < 3; i++) {
      assertThat(cluster.reconcile(silence).plan().steps())
          .hasSize(1)
          .allMatch(WriteStep.SendInfoCommands.class::isInstance);
    }
    assertThat(next(cluster, Duration.ofMinutes(1)))
        .allMatch(WriteStep.SendInfoCommands.class::isInstance);
    assertThat(rescale(cluster).replicas()).isEqualTo(3);
  }

  @Test
  void rollsBackWhenRecordsAreMissing() {
    TestCluster cluster = scalingDown(5, 3);
    completeRemoval(cluster, rescale(cluster), "A1");
    cluster.pod("demo-0-0").responses().set("namespace/test/master_objects", "100");
    List<ClusterEvent> events = new ArrayList<>();
    WriteStep.Scale back = null;
    for (int i = 0; i < 10 && back == null; i++) {
      List<WriteStep> steps = cluster.reconcile().plan().steps();
      events.addAll(cluster.lastResult().events());
      back = steps.isEmpty() ? null : (WriteStep.Scale) steps.getFirst();
      cluster.later(Duration.ofSeconds(1));
    }
    assertThat(back).isNotNull();
    assertThat(back.replicas()).isEqualTo(5);
    assertThat(back.disrupts()).isFalse();
    assertThat(events)
        .filteredOn(event -> event.reason().equals("ScaleDownRolledBack"))
        .singleElement()
        .asString()
        .contains("can bring back deleted records");
    assertThat(cluster.operatorState().disruption().scaleDownRollback().orElseThrow().missing())
        .contains("namespace test");

    cluster.replicas("demo-0", 5);
    cluster.addPod("demo-0-4", 0, "0");
    cluster.joined("A2");
    assertThat(next(cluster, Duration.ofHours(2))).as("not tried again").isEmpty();
    assertThat(cluster.status().condition(ConditionType.DISRUPTION_BLOCKED).orElseThrow().reason())
        .isEqualTo("ScaleDownRolledBack");
    assertThat(cluster.status().condition(ConditionType.DISRUPTION_BLOCKED).orElseThrow().message())
        .contains("revert the scale-down", "acko force-reconcile");
    assertThat(rescale(cluster.copy().annotate(ForceRetryAnnotation.ANNOTATION, "true")).replicas())
        .isEqualTo(4);

    cluster.withSpec(TestCluster.spec(4));
    assertThat(rescale(cluster).replicas()).as("a spec change allows a retry").isEqualTo(4);
  }

  @Test
  @Tag("full")
  void toleratesClientDeletions() {
    TestCluster cluster = scalingDown(4, 3);
    completeRemoval(cluster, rescale(cluster), "A1");
    cluster.pod("demo-0-0").responses().set("namespace/test/master_objects", "325");
    assertThat(next(cluster, Duration.ofMinutes(1)))
        .allMatch(WriteStep.SendInfoCommands.class::isInstance);
  }

  @ParameterizedTest
  @CsvSource({
    "namespace/test/client_delete_success, 1",
    "namespace/test/expired_objects, 1",
    "namespace/test/evicted_objects, 1",
    "namespace/test/truncate_lut, 536000000000",
    "sets/test, ns=test:set=a:truncate_lut=536000000000;"
  })
  @Tag("full")
  void recordsThatTheServersRemovedAreNotMissing(String statistic, String value) {
    TestCluster cluster = scalingDown(4, 3);
    completeRemoval(cluster, rescale(cluster), "A1");
    cluster.pod("demo-0-0").responses().set("namespace/test/master_objects", "0");
    cluster.pod("demo-0-1").responses().set(statistic, value);
    assertThat(next(cluster, Duration.ofMinutes(1)))
        .singleElement()
        .isInstanceOf(WriteStep.SendInfoCommands.class);
  }

  @Test
  void deletesDoNotHideTheLossOfASecondNode() {
    TestCluster cluster = scalingDown(4, 3);
    completeRemoval(cluster, rescale(cluster), "A1");
    cluster.without("demo-0-1");
    cluster.addPod("demo-0-1", 0, "0");
    cluster.joined("A2");
    assertRollsBackDespiteDeletes(cluster);
  }

  @Test
  void deletesDoNotHidePartitionsWithoutAReplica() {
    TestCluster cluster = scalingDown(4, 3);
    completeRemoval(cluster, rescale(cluster), "A1");
    cluster.pod("demo-0-1").responses().set("namespace/test/migrate_fresh_partitions", "680");
    assertRollsBackDespiteDeletes(cluster);
  }

  private static void assertRollsBackDespiteDeletes(TestCluster cluster) {
    cluster.pod("demo-0-0").responses().set("namespace/test/master_objects", "0");
    cluster.pod("demo-0-0").responses().set("namespace/test/client_delete_success", "5000");
    assertThat(next(cluster, Duration.ofMinutes(1)))
        .singleElement()
        .matches(step -> step instanceof WriteStep.Scale back && back.replicas() == 4);
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2, true"})
  void consentToDiscardRecordsEndsTheCountOnlyWithOneReplica(int factor, boolean rollsBack) {
    TestCluster cluster =
        TestCluster.stable(TestCluster.spec(4), factor)
            .withSpec(TestCluster.withReplicationFactor(TestCluster.spec(3), factor))
            .allowDataLoss("test");
    completeRemoval(cluster, rescale(cluster), "A1");
    cluster.pod("demo-0-0").responses().set("namespace/test/master_objects", "0");

    assertThat(next(cluster, Duration.ofMinutes(1)).getFirst())
        .isInstanceOf(rollsBack ? WriteStep.Scale.class : WriteStep.SendInfoCommands.class);
  }

  /** Of 1000 records, 100 lack their second replica. Three nodes remain. */
  @ParameterizedTest
  @CsvSource({"300, false", "290, true"})
  void consentToUnreplicatedWritesExcusesOnlyThoseRecords(String remaining, boolean rollsBack) {
    TestCluster cluster = scalingDown(4, 3).accept(Loss.UNREPLICATED_WRITES, "test");
    cluster.pod("demo-0-0").responses().set("namespace/test/objects", "400");
    completeRemoval(cluster, rescale(cluster), "A1");
    cluster.reporting("namespace/test/master_objects", remaining);

    assertThat(next(cluster, Duration.ofMinutes(1)).getFirst())
        .isInstanceOf(rollsBack ? WriteStep.Scale.class : WriteStep.SendInfoCommands.class);
  }

  @Test
  @Tag("full")
  void stopsTrackingRevertedScaleDown() {
    TestCluster cluster = scalingDown(4, 3);
    completeRemoval(cluster, rescale(cluster), "A1");
    cluster.pod("demo-0-0").unreachable();
    cluster.reconcile();
    assertThat(cluster.operatorState().journal().scaleDown()).isPresent();
    cluster.withSpec(TestCluster.spec(4)).replicas("demo-0", 4).reconcile();
    assertThat(cluster.operatorState().journal().scaleDown()).isEmpty();
  }

  /** The restart waits for the scale-down, not the reverse. */
  @Test
  @Tag("full")
  void changeDuringScaleDownDoesNotDeadlock() {
    TestCluster cluster = scalingDown(4, 3);
    completeRemoval(cluster, rescale(cluster), "A1");
    cluster.withSpec(TestCluster.changed(TestCluster.spec(3)));
    assertThat(next(cluster, Duration.ofMinutes(1)))
        .allMatch(WriteStep.SendInfoCommands.class::isInstance);
    assertThat(next(cluster, Duration.ofMinutes(1)))
        .allMatch(WriteStep.RestartPod.class::isInstance);
  }

  @Test
  @Tag("full")
  void repairsPodThenVerifiesRecordCounts() {
    TestCluster cluster = scalingDown(4, 3);
    completeRemoval(cluster, rescale(cluster), "A1");
    cluster.pod("demo-0-1").down("CrashLoopBackOff");
    cluster.joined("A2").withSpec(TestCluster.changed(TestCluster.spec(3)));
    List<WriteStep> repair = next(cluster, Duration.ofMinutes(1));
    assertThat(repair).extracting(step -> step.target().name()).containsExactly("demo-0-1");
    cluster.addPod("demo-0-1", 0, "0");
    cluster.joined("A3");
    cluster.pod("demo-0-0").responses().set("namespace/test/master_objects", "0");
    assertThat(next(cluster, Duration.ofMinutes(1)))
        .allMatch(step -> step instanceof WriteStep.Scale back && back.replicas() == 4);
  }

  @Test
  void pvcIsMarkedStaleBeforeTheScaleDownIsForgotten() {
    TestCluster cluster =
        TestCluster.stable(Clusters.persistent(4)).withPvcs().withSpec(Clusters.persistent(3));
    completeRemoval(cluster, rescale(cluster), "A1");

    assertThat(next(cluster, Duration.ofMinutes(1)))
        .anyMatch(WriteStep.SendInfoCommands.class::isInstance)
        .filteredOn(
            step ->
                step instanceof WriteStep.Annotate(_, String name, _, _)
                    && name.equals(ObjectNames.STALE))
        .singleElement()
        .matches(step -> step.target().name().endsWith("demo-0-3"));
  }

  @Test
  void notCompletedBeforeTipClear() {
    TestCluster cluster = scalingDown(4, 3);
    completeRemoval(cluster, rescale(cluster), "A1");
    cluster.reconcile(new StepOutcome.Deferred("no answer", Duration.ofSeconds(5)));
    assertThat(cluster.status().phase()).contains(ClusterPhase.SCALING_DOWN);
  }
}
