package io.acko.domain.policy.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.StoredClaims;
import io.acko.domain.TestCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.scaleup.ScaleUpCalculator;
import io.acko.domain.state.scaleup.StalePvcCheck;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ScaleUpBlockedPolicyTest {
  private static final ObjectRef LAST = ObjectNames.claim("data", "demo-0-2");

  @Test
  @Tag("B026")
  @Tag("B028")
  void stalePvcBlocksScaleUpUnlessApproved() {
    TestCluster cluster = left(false).wantingOnly(spec(3, "1Gi", false));
    assertThat(ScaleUpCalculator.replicas(cluster.view())).containsExactly(2);
    PolicyResult result = new ScaleUpBlockedPolicy().examine(cluster.situation());
    assertThat(result).isInstanceOf(PolicyResult.Wait.class);
    assertThat(((PolicyResult.Wait) result).awaited().message())
        .contains("data-demo-0-2", "demo-0-2", StalePvcCheck.ANNOTATION);

    cluster.annotate(StalePvcCheck.ANNOTATION, "demo-0-9, demo-0-2");
    assertThat(ScaleUpCalculator.replicas(cluster.view())).containsExactly(3);
    assertThat(new ScaleUpBlockedPolicy().examine(cluster.situation()))
        .isInstanceOf(PolicyResult.InSync.class);
  }

  @Test
  @Tag("B026")
  void waitsForTerminatingPvc() {
    TestCluster cluster = left(true);
    cluster.withObject(StoredClaims.terminating(claim(cluster, LAST)));
    cluster.wantingOnly(spec(4, "1Gi", true));
    assertThat(ScaleUpCalculator.replicas(cluster.view())).containsExactly(2);
    cluster.withoutObject(LAST);
    assertThat(ScaleUpCalculator.replicas(cluster.view())).containsExactly(4);
  }

  @Test
  void recreatedStatefulSetReusesOwnPvcs() {
    TestCluster cluster = world("1Gi", false);
    cluster.withoutObject(new ObjectRef(ObjectKind.STATEFUL_SET, "demo-0"));
    cluster.podNames().forEach(cluster::without);
    assertThat(ScaleUpCalculator.replicas(cluster.view())).containsExactly(3);
  }

  /** Returns a stable, scaled-down cluster whose last PVC still exists. */
  private static TestCluster left(boolean cascade) {
    TestCluster two = TestCluster.calm(spec(2, "1Gi", cascade)).claimed();
    ObservedObject last = claim(world("1Gi", cascade), LAST);
    return two.withObject(last);
  }

  private static TestCluster world(String size, boolean cascade) {
    return TestCluster.calm(spec(3, size, cascade)).claimed();
  }

  private static ClusterSpec spec(int size, String volume, boolean cascade) {
    return ClusterSpec.read(
        TestCluster.spec(size).document().with("storage", StoredClaims.storage(volume, cascade)));
  }

  private static ObservedObject claim(TestCluster cluster, ObjectRef ref) {
    return cluster.view().object(ref).orElseThrow();
  }
}
