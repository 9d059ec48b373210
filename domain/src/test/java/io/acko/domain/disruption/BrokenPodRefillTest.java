package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.checks.FailedSafetyCheck;
import io.acko.domain.disruption.checks.SafetyCheck;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.tracking.DisruptionStateTracker;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.topology.OperationProgress;
import io.acko.domain.status.Refill;
import io.acko.domain.status.RefillPlan;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a pod whose server cannot start is emptied. */
class BrokenPodRefillTest {
  private static final String POD = "demo-0-2";
  private static final String PEER = "demo-0-1";
  private static final ClusterSpec KEEP = Clusters.persistent(3);

  private final TestCluster cluster = TestCluster.stable(KEEP);

  @BeforeEach
  void requestRefillOfDamagedPod() {
    cluster.reconcile();
    cluster
        .pod(POD)
        .failing(
            PodProblem.terminated(
                ObjectNames.SERVER_CONTAINER,
                "Error",
                134,
                "CRITICAL (drv_ssd): /a: bad device-id 900"))
        .server(ServerContainerState.ENDED);
    cluster.joined("B0B").pod(POD).unreachable();
    cluster.withSpec(
        ClusterSpec.read(
            KEEP.document()
                .overlaidBy(
                    Doc.of(
                        "{operations: [{kind: PodRestart, id: a, podList: [demo-0-2], refill: true}]}"))));
    cluster.operatorState(
        OperationProgress.update(
            DisruptionStateTracker.update(cluster.observed(), cluster.now()).operatorState(),
            cluster.observed(),
            cluster.now()));
  }

  @Test
  void isEmptiedIfNoOtherNodeHasLeft() {
    assertThat(plan()).hasValue(new RefillPlan(List.of("test"), true));
  }

  @Test
  void waitsForMigrations() {
    cluster.pod(PEER).responses().set("statistics/migrate_partitions_remaining", "900");

    assertThat(blockers()).contains(SafetyCheck.NO_MIGRATIONS);
  }

  @Test
  void doesNotWaitForMigrationsThatAreHeld() {
    cluster.pod(PEER).responses().set("statistics/migrate_partitions_remaining", "900");
    cluster
        .reporting("service/migrate-threads", "0")
        .reporting("service/migrate-max-num-incoming", "0");
    cluster.pod(POD).unreachable();

    assertThat(plan()).hasValue(new RefillPlan(List.of("test"), false));
  }

  @Test
  void isRefusedAfterAnotherPodWasReplacedUnlessTheLossIsAccepted() {
    cluster.addPod(PEER, 0, "B0B");
    cluster.joined("C0C").withHistoryUpdated();
    assertThat(blockers()).containsExactly(SafetyCheck.OTHERS_HOLD_RECORDS);

    cluster.accept(Loss.onlyOn(List.of(PEER, "demo-0-2")), "test");
    assertThat(plan()).isPresent();
  }

  @Test
  void isRefusedIfAnotherNodeRanOutOfBlocks() {
    var listed = Map.of("test", List.of(cluster.observed().pod(PEER).orElseThrow().uid()));
    cluster.operatorState(
        cluster
            .operatorState()
            .withDisruption(state -> state.withOutOfBlocks(new TreeMap<>(listed))));

    assertThat(blockers()).containsExactly(SafetyCheck.OTHERS_HOLD_RECORDS);
  }

  @Test
  void goesOnWithTheOfferedConsentAlthoughAnotherNodeHasMissedWrites() {
    cluster.pod(PEER).responses().set("sets/test", "ns=test:set=acko-missed-writes:objects=0;");
    assertThat(blockers()).containsExactly(SafetyCheck.OTHERS_HOLD_RECORDS);
    cluster.accept(Loss.onlyOn(List.of(POD)), "test");
    for (int i = 0;
        cluster.reconcile().plan().steps().stream().noneMatch(WriteStep::removesPod);
        i++) {
      assertThat(i).as("%s", cluster.status().phaseReason()).isLessThan(20);
      cluster.later(Duration.ofSeconds(3));
    }

    cluster
        .addPod(POD, 0, "B0B")
        .server(ServerContainerState.ABSENT)
        .refill("", Optional.empty())
        .unreachable();
    cluster.reconcile();

    assertThat(cluster.operatorState().disruption().refill().orElseThrow().stage())
        .isEqualTo(Refill.Stage.PENDING);
  }

  @Test
  void isRefusedIfAnotherNodeHasNoSetNameLeftForTheMark() {
    cluster.pod(PEER).responses().set("sets/test", "ns=test:set=a:objects=1;".repeat(4095));

    assertThat(blockers()).containsExactly(SafetyCheck.OTHERS_HOLD_RECORDS);
  }

  @Test
  void isRefusedIfTheServersAcknowledgeWritesBeforeTheyReplicateThem() {
    cluster.pod(PEER).responses().set("config/test/write-commit-level-override", "master");

    assertThat(blockers()).containsExactly(SafetyCheck.OTHERS_HOLD_RECORDS);
  }

  @Test
  void isRefusedWhileItsServerRuns() {
    cluster.pod(POD).server(ServerContainerState.RUNNING);

    assertThat(blockers()).contains(SafetyCheck.OTHERS_HOLD_RECORDS);
  }

  private DisruptionCheckResult check() {
    return DisruptionCheckResult.of(
        cluster.safety(),
        DisruptionRequest.repair(POD, RestartReason.MANUAL_RESTART),
        ReconcileDelays.DEFAULT);
  }

  private Optional<RefillPlan> plan() {
    if (check() instanceof DisruptionCheckResult.AwaitingConfirmation recorded) {
      return recorded.state().journal().recorded().orElseThrow().refill();
    }
    throw new AssertionError(check());
  }

  private List<SafetyCheck> blockers() {
    return check() instanceof DisruptionCheckResult.Denied denied
        ? denied.blockers().stream().map(FailedSafetyCheck::check).toList()
        : List.of();
  }
}
