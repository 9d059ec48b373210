package io.acko.domain.disruption;

import static io.acko.domain.disruption.PersistentClusters.pods;
import static io.acko.domain.disruption.PersistentClusters.replaceWithEmptyPod;
import static io.acko.domain.disruption.PersistentClusters.spec;
import static io.acko.domain.disruption.PersistentClusters.stable;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.DeferredFactors;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.Journal;
import io.acko.domain.status.RestartReason;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class DeferredFactorsTest {
  private static final String FACTOR = "namespace/test/replication-factor";
  private static final String NEW_IMAGE = "{image: 'aerospike:ce-8.1.2.9'}";

  @ParameterizedTest
  @MethodSource("io.acko.domain.disruption.DataLossOverrideTest#losses")
  void noConsentLowersTheFactorBeforeThePodsAreRemoved(Loss loss) {
    TestCluster cluster = stable(3, 2).withUnappliedSpec(spec(2, 1)).accept(loss, "test");

    assertThat(factor(cluster)).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"2, test, 1", "1, test, 2", "2, other, 2"})
  void cacheGetsTheFactorAtOnceUnlessOnePodRemains(int size, String cache, int expected) {
    ClusterSpec edit = with(spec(size, 1), "{lifecycle: {cacheNamespaces: [%s]}}".formatted(cache));

    assertThat(factor(stable(3, 2).withUnappliedSpec(edit))).isEqualTo(expected);
  }

  @Test
  void factorAloneIsLoweredAtOnce() {
    assertThat(factor(stable(3, 2).withUnappliedSpec(spec(3, 1)))).isOne();
  }

  @Test
  void factorOfOneFollowsTheRestarts() {
    assertThat(factor(stable(3, 2).withUnappliedSpec(with(spec(3, 1), NEW_IMAGE)))).isEqualTo(2);
    assertThat(factor(stable(3, 2).withUnappliedSpec(TestCluster.changed(spec(3, 1)))))
        .isEqualTo(2);
  }

  @Test
  void factorOfTwoDoesNotWaitForRestarts() {
    assertThat(factor(stable(3, 3).withUnappliedSpec(with(spec(3, 2), NEW_IMAGE)))).isEqualTo(2);
  }

  @Test
  void unchangedFactorOfOneIsNotPostponed() {
    assertThat(DeferredFactors.of(stable(3, 1).withUnappliedSpec(spec(2, 1)).safety())).isEmpty();
  }

  @Test
  void factorWaitsForARecordedRestart() {
    TestCluster cluster = stable(3, 2).withUnappliedSpec(spec(3, 1));
    Disruption restart =
        new Disruption(
            new DisruptionType.Restart(RestartReason.CONFIG_CHANGED),
            cluster.safety().uids(pods("2")),
            /* wasReady= */ true,
            TestCluster.KEY,
            cluster.now());

    cluster.operatorState(cluster.operatorState().withJournal(_ -> new Journal(List.of(restart))));

    assertThat(factor(cluster)).isEqualTo(2);
  }

  @Test
  void factorWaitsForAPodThatIsStillLeaving() {
    TestCluster cluster = stable(3, 2).withUnappliedSpec(spec(3, 1));

    cluster.addPod("demo-0-3", 0, TestCluster.KEY).terminating();

    assertThat(factor(cluster)).isEqualTo(2);
  }

  @Test
  void reductionThatHasBegunOnANodeIsFinished() {
    TestCluster cluster = stable(3, 3).withUnappliedSpec(spec(2, 1));
    assertThat(factor(cluster)).isEqualTo(3);

    cluster.pod("demo-0-0").responses().set(FACTOR, "2");
    assertThat(factor(cluster)).isEqualTo(2);

    cluster.pod("demo-0-1").responses().set(FACTOR, "1");
    assertThat(factor(cluster)).isOne();
  }

  @Test
  void factorInAConfigMapCountsIfItIsLowerThanThatOfTheNodes() {
    TestCluster cluster = stable(3, 2).withUnappliedSpec(spec(2, 1)).reporting(FACTOR, "3");

    assertThat(factor(cluster)).isEqualTo(2);
  }

  @Test
  void factorOfTwoWaitsForTwoPodsThatAreRefilling() {
    TestCluster cluster = stable(5, 3).withUnappliedSpec(spec(5, 2));
    pods("3 4").forEach(pod -> replaceWithEmptyPod(cluster, pod));
    cluster.joined("A1");

    assertThat(DeferredFactors.awaitedPods(cluster.safety())).isEqualTo(pods("3 4"));
    assertThat(factor(cluster)).isEqualTo(3);
  }

  @Test
  void appliedFactorCountsIfNoNodeOrStatefulSetRemains() {
    TestCluster cluster = stable(3, 2).withUnappliedSpec(spec(1, 1));
    cluster.podNames().forEach(cluster::without);

    cluster.withoutObject(cluster.observed().names().statefulSet(0));

    assertThat(factor(cluster)).isEqualTo(2);
  }

  @Test
  void noPodIsAwaitedWhileANodeIsFull() {
    TestCluster cluster = stable(3, 2).without("demo-0-2").joined("A1");
    assertThat(DeferredFactors.awaitedPods(cluster.safety())).isEqualTo(pods("2"));

    cluster.reporting("namespace/test/stop_writes", "true");

    assertThat(DeferredFactors.awaitedPods(cluster.safety())).isEmpty();
  }

  private static int factor(TestCluster cluster) {
    return DeferredFactors.inEffect(cluster.safety()).byNamespace().getOrDefault("test", 0);
  }

  private static ClusterSpec with(ClusterSpec spec, String overlay) {
    return ClusterSpec.read(spec.document().overlaidBy(Doc.of(overlay)));
  }
}
