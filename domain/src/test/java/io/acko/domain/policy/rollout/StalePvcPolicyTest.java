package io.acko.domain.policy.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.FullText;
import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.SafetyResult;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.resources.PvcPolicy;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.scaleup.ScaleUpCalculator;
import io.acko.domain.state.scaleup.StalePvcCheck;
import io.acko.domain.status.ClusterStatus;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StalePvcPolicyTest {
  private static final ObjectRef LAST = ObjectNames.pvc("data", "demo-0-2");

  @Test
  @Tag("B026")
  @Tag("B028")
  void stalePvcBlocksScaleUpUnlessApproved() {
    TestCluster cluster = left(false).withUnappliedSpec(spec(3, "1Gi", false));
    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(2);
    PolicyResult result = new StalePvcPolicy().evaluate(cluster.context());
    assertThat(result).isInstanceOf(PolicyResult.Wait.class);
    assertThat(FullText.of(((PolicyResult.Wait) result).reason().problem()))
        .contains("data-demo-0-2", "demo-0-2", StalePvcCheck.ANNOTATION);

    cluster.annotate(StalePvcCheck.ANNOTATION, "demo-0-9, demo-0-2");
    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(3);
    assertThat(new StalePvcPolicy().evaluate(cluster.context()))
        .isInstanceOf(PolicyResult.InSync.class);
  }

  @Test
  @Tag("B026")
  void waitsForTerminatingPvc() {
    TestCluster cluster = left(true);
    cluster.withObject(PvcFixtures.terminating(claim(cluster, LAST)));
    cluster.withUnappliedSpec(spec(4, "1Gi", true));
    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(2);
    cluster.withoutObject(LAST);
    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(4);
  }

  @Test
  void recreatedClusterGetsAllItsPodsAlthoughOnePvcIsBeingDeleted() {
    TestCluster cluster = world("1Gi", false).status(ClusterStatus.NONE);
    cluster.withObject(
        PvcFixtures.terminating(claim(cluster, ObjectNames.pvc("data", "demo-0-1"))));
    cluster.withoutObject(new ObjectRef(ObjectKind.STATEFUL_SET, "demo-0"));
    cluster.podNames().forEach(cluster::without);

    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(3);
  }

  @Test
  void recreatedStatefulSetReusesOwnPvcs() {
    TestCluster cluster = world("1Gi", false);
    cluster.withoutObject(new ObjectRef(ObjectKind.STATEFUL_SET, "demo-0"));
    cluster.podNames().forEach(cluster::without);
    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(3);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void manualScaleDownIsRevertedWithItsPvcs(int replicas) {
    TestCluster cluster = scaledManually(replicas);

    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(3);
    assertThat(new StalePvcPolicy().evaluate(cluster.context()))
        .isInstanceOf(PolicyResult.InSync.class);
    assertThat(new PvcPolicy().evaluate(cluster.context())).isInstanceOf(PolicyResult.InSync.class);
  }

  /** A stable cluster would make the PVCs stale, so it must have a replica of every record. */
  @Test
  void clusterIsStableAfterAManualScaleDownOnlyIfAReplicaRemains() {
    assertThat(DisruptionGuard.checkStable(scaledManually(2).safety()))
        .isInstanceOf(SafetyResult.Safe.class);
    assertThat(DisruptionGuard.checkStable(scaledManually(1).safety()))
        .isInstanceOf(SafetyResult.Unsafe.class);
  }

  @Test
  void podIsNotRestoredOnceTheClusterIsStableWithoutIt() {
    TestCluster cluster = scaledManually(2);

    for (int i = 0; i < 3; i++) {
      assertThat(cluster.reconcile().plan().steps())
          .noneMatch(step -> step.target().kind() == ObjectKind.STATEFUL_SET);
    }
  }

  @Test
  void surplusMembersThatWereScaledDownManuallyAreRestoredToo() {
    TestCluster cluster = scaledManually(1).withUnappliedSpec(spec(2, "1Gi", true));

    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(3);
  }

  /** Returns a cluster of three with {@code cascadeDelete}, after {@code kubectl scale sts}. */
  private static TestCluster scaledManually(int replicas) {
    TestCluster cluster = world("1Gi", true);
    cluster.reconcile();
    List.copyOf(cluster.podNames()).stream().skip(replicas).forEach(cluster::without);
    return cluster.replicas("demo-0", replicas).joined("FEED");
  }

  /** Returns a stable, scaled-down cluster whose last PVC still exists. */
  private static TestCluster left(boolean cascade) {
    TestCluster two = TestCluster.stable(spec(2, "1Gi", cascade)).withPvcs();
    ObservedObject last = claim(world("1Gi", cascade), LAST);
    return two.withObject(last);
  }

  private static TestCluster world(String size, boolean cascade) {
    return TestCluster.stable(spec(3, size, cascade)).withPvcs();
  }

  private static ClusterSpec spec(int size, String volume, boolean cascade) {
    return ClusterSpec.read(
        TestCluster.spec(size).document().with("storage", PvcFixtures.storage(volume, cascade)));
  }

  private static ObservedObject claim(TestCluster cluster, ObjectRef ref) {
    return cluster.observed().object(ref).orElseThrow();
  }
}
