package io.acko.domain.policy.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.ScaleDowns;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests a pod whose local volume was lost with its Kubernetes node. */
class LostVolumeTest {
  private static final String POD = "demo-0-2";
  private static final ObjectRef CLAIM = ObjectNames.pvc("data", POD);
  private static final String VOLUME = "pv-2";
  private static final Duration WHILE = Duration.ofMinutes(5);

  @Test
  void deletesPvcThenPod() {
    TestCluster cluster =
        lost(true).withKubernetesNodes(Set.of("a", "b", "d"), Map.of(VOLUME, Set.of()));

    List<WriteStep> steps = ScaleDowns.next(cluster, WHILE);

    assertThat(steps)
        .extracting(WriteStep::target)
        .extracting(ObjectRef::name)
        .containsExactly(CLAIM.name(), POD);
    assertThat(cluster.operatorState().journal().current().orElseThrow().type())
        .isEqualTo(new DisruptionType.Repair(RestartReason.NODE_GONE));
  }

  @Test
  void waitsWhileAnotherNodeIsDown() {
    TestCluster cluster =
        lost(true).withKubernetesNodes(Set.of("a", "d"), Map.of(VOLUME, Set.of()));
    cluster.pod("demo-0-1").down("CrashLoopBackOff");
    assertThat(ScaleDowns.next(cluster, WHILE)).isEmpty();
  }

  @Test
  void doesNotWaitForMigrations() {
    TestCluster cluster =
        lost(true).withKubernetesNodes(Set.of("a", "b", "d"), Map.of(VOLUME, Set.of()));
    cluster.pod("demo-0-1").responses().set("statistics/migrate_partitions_remaining", "17");

    assertThat(ScaleDowns.next(cluster, WHILE)).anyMatch(WriteStep::removesPod);
  }

  /** A cordoned or unreachable node may return with its disk. */
  @Test
  void waitsWhileKubernetesNodeExists() {
    TestCluster cluster =
        lost(true).withKubernetesNodes(Set.of("a", "b", "d"), Map.of(VOLUME, Set.of("c")));
    assertThat(ScaleDowns.next(cluster, WHILE)).isEmpty();
  }

  @Test
  void waitsWhileVolumeAffinityIsUnknown() {
    TestCluster cluster =
        lost(true)
            .withUnwatched(
                new UnwatchedResources(
                    new TreeMap<>(),
                    new Reading.Known<>(new TreeSet<>(Set.of("a", "b"))),
                    new TreeMap<>(Map.of(VOLUME, new Reading.Unknown<>("forbidden"))),
                    Map.of(),
                    new Reading.Unknown<>("not queried"),
                    new TreeMap<>(),
                    new TreeMap<>()));
    assertThat(ScaleDowns.next(cluster, WHILE)).isEmpty();
  }

  @Test
  void keepsPvcUnlessDeletionIsEnabled() {
    TestCluster cluster =
        lost(false).withKubernetesNodes(Set.of("a", "b", "d"), Map.of(VOLUME, Set.of()));
    assertThat(ScaleDowns.next(cluster, WHILE)).isEmpty();
  }

  @Test
  void readsVolumeAffinityOnlyForUnscheduledPods() {
    TestCluster cluster = lost(true);
    assertThat(UnwatchedResourceQuery.of(cluster.observed()).volumes()).containsExactly(VOLUME);
    assertThat(UnwatchedResourceQuery.of(lost(false).observed()).volumes()).isEmpty();
    cluster.pod(POD).on("d");
    assertThat(UnwatchedResourceQuery.of(cluster.observed()).volumes()).isEmpty();
  }

  /** Kubernetes node c is gone, and its recreated pod cannot be scheduled. */
  private static TestCluster lost(boolean releases) {
    TestCluster cluster = TestCluster.stable(PvcFixtures.local(3, "local", releases)).withPvcs();
    cluster.pod("demo-0-0").on("a");
    cluster.pod("demo-0-1").on("b");
    ObservedObject pvc = cluster.observed().object(CLAIM).orElseThrow();
    JsonObject spec = pvc.body().map("spec").with("volumeName", JsonValue.of(VOLUME));
    cluster.withObject(PvcFixtures.withBody(pvc, pvc.body().with("spec", spec)));
    cluster.addPod(POD, 0, TestCluster.KEY).server(ServerContainerState.ABSENT);
    return cluster.joined("AB1");
  }
}
