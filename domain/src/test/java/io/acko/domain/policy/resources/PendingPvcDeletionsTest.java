package io.acko.domain.policy.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ScaleDowns;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.Journal;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PendingPvcDeletionsTest {
  private static final ObjectRef CLAIM = ObjectNames.pvc("data", "demo-0-2");
  private static final DisruptionType RESTART =
      new DisruptionType.Restart(RestartReason.IMAGE_CHANGED);

  @Test
  void deletesLocalPvcsAfterPodInApprovedRestart() {
    TestCluster cluster = TestCluster.stable(PvcFixtures.local(3, "local", true)).withPvcs();
    cluster.withSpec(
        ClusterSpec.read(
            cluster.spec().document().with("image", JsonValue.of("aerospike:ce-8.1.2.0"))));

    List<WriteStep> steps = ScaleDowns.next(cluster, Duration.ofMinutes(2));

    assertThat(steps).hasSize(2);
    assertThat(steps.getFirst())
        .isInstanceOfSatisfying(
            WriteStep.RestartPod.class, step -> assertThat(step.pod()).isEqualTo("demo-0-2"));
    assertThat(steps.getLast())
        .isInstanceOfSatisfying(
            WriteStep.Delete.class, step -> assertThat(step.target()).isEqualTo(CLAIM));
  }

  /** The operator crashed between the two deletions. */
  @Test
  void deletesLocalPvcsWhileRestartedPodTerminates() {
    TestCluster cluster = restarting(RESTART, "demo-0-2", "local");
    assertThat(steps(cluster)).as("before the restart").isEmpty();

    cluster.pod("demo-0-2").terminating();

    ObservedObject pvc = cluster.observed().object(CLAIM).orElseThrow();
    assertThat(steps(cluster))
        .containsExactly(
            new WriteStep.Delete(
                CLAIM,
                new WritePrecondition(pvc.uid(), pvc.version()),
                "its pod is restarting and deleteLocalStorageOnRestart is true"));
  }

  @Test
  void keepsPvcOfUnlistedStorageClass() {
    TestCluster cluster = restarting(RESTART, "demo-0-2", "another");
    cluster.pod("demo-0-2").terminating();
    assertThat(steps(cluster)).isEmpty();
  }

  @Test
  void keepsPvcUnlessDeletionIsEnabled() {
    TestCluster cluster =
        restarting(RESTART, "demo-0-2", "local")
            .withUnappliedSpec(PvcFixtures.local(3, "local", false));
    cluster.pod("demo-0-2").terminating();
    assertThat(steps(cluster)).isEmpty();
  }

  /** After a drain, manual deletion or crash, no check has shown that replicas exist. */
  @Test
  @Tag("B020")
  void keepsPvcOfExternallyDeletedPod() {
    TestCluster drained = TestCluster.stable(PvcFixtures.local(3, "local", true)).withPvcs();
    drained.pod("demo-0-2").terminating();
    assertThat(steps(drained)).isEmpty();

    TestCluster repaired =
        restarting(new DisruptionType.Repair(RestartReason.IMAGE_CHANGED), "demo-0-2", "local");
    repaired.pod("demo-0-2").terminating();
    assertThat(steps(repaired)).isEmpty();

    TestCluster another = restarting(RESTART, "demo-0-1", "local");
    another.pod("demo-0-2").terminating();
    assertThat(steps(another)).isEmpty();

    TestCluster recreated = restarting(RESTART, "demo-0-2", "local");
    recreated.addPod("demo-0-2", 0, "5EED").terminating();
    assertThat(steps(recreated)).isEmpty();
  }

  @Test
  void keepsPvcWhenAnotherPodBecomesUnready() {
    TestCluster cluster = restarting(RESTART, "demo-0-2", "local");
    cluster.pod("demo-0-2").terminating();
    cluster.pod("demo-0-0").down("CrashLoopBackOff");
    assertThat(steps(cluster)).isEmpty();
  }

  @Test
  void keepsPvcOfOtherCluster() {
    TestCluster cluster = restarting(RESTART, "demo-0-2", "local");
    cluster.pod("demo-0-2").terminating();
    ObservedObject pvc = cluster.observed().object(CLAIM).orElseThrow();
    cluster.withObject(
        PvcFixtures.labelled(pvc, Clusters.resource(cluster.spec()).names().labels()));
    assertThat(steps(cluster)).noneMatch(WriteStep.Delete.class::isInstance);
  }

  private static TestCluster restarting(DisruptionType purpose, String pod, String storageClass) {
    Disruption recorded =
        new Disruption(
            purpose,
            new TreeMap<>(Map.of(pod, new Uid("uid-" + pod))),
            true,
            "5EED",
            Clusters.NOON.minus(Duration.ofSeconds(20)));
    TestCluster cluster = TestCluster.stable(PvcFixtures.local(3, storageClass, true)).withPvcs();
    PersistedOperatorState stable = cluster.context().operatorState();
    return cluster.operatorState(stable.withJournal(journal -> journal.withRecorded(recorded)));
  }

  private static List<WriteStep> steps(TestCluster cluster) {
    return new PvcPolicy().evaluate(cluster.context()) instanceof PolicyResult.Apply act
        ? act.steps()
        : List.of();
  }

  @Test
  void keepsThePvcsOfAPodThatStopsAfterItsRestartWasCancelled() {
    TestCluster cluster = restarting(RESTART, "demo-0-2", "local");
    cluster.operatorState(cluster.operatorState().withJournal(Journal::withRecordedCancelled));
    cluster.pod("demo-0-2").terminating();

    assertThat(steps(cluster)).noneMatch(WriteStep.Delete.class::isInstance);
  }

  @Test
  void keepsThePvcsIfAnotherPodWasReplacedSinceTheApproval() {
    TestCluster cluster = restarting(RESTART, "demo-0-2", "local");
    cluster.addPod("demo-0-1", 0, "5EEE");
    cluster.pod("demo-0-2").terminating();

    assertThat(steps(cluster)).noneMatch(WriteStep.Delete.class::isInstance);
  }
}
