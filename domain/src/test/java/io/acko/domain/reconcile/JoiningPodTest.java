package io.acko.domain.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A pod whose server serves requests but has not passed its readiness probe yet. */
class JoiningPodTest {
  private static final String POD = "demo-0-1";

  @Test
  void startedServerIsQueriedAndServesOnceItHasPartitionMap() {
    TestCluster cluster = joining(TestCluster.stable(3));
    assertThat(cluster.observed().servers()).hasSize(3);

    cluster.pod(POD).responses().set("partition-generation", "-1");
    ObservedCluster observed = cluster.observed();

    assertThat(observed.pod(POD).orElseThrow().server()).isEqualTo(ServerContainerState.RUNNING);
    assertThat(observed.servers()).hasSize(2);
    assertThat(new ReconcilePlanner("1", CircuitBreakerConfig.DEFAULT).nodesToQuery(observed))
        .hasSize(3);
  }

  @Test
  void statusShowsItsMigration() {
    TestCluster cluster = migrating(TestCluster.stable(3));

    cluster.reconcile();
    cluster.reconcile();

    assertThat(cluster.status().phase()).contains(ClusterPhase.WAITING_FOR_MIGRATION);
    assertThat(cluster.status().migration().orElseThrow().inProgress()).isTrue();
    assertThat(cluster.status().phaseReason()).contains(POD);
  }

  @Test
  void isNotRepairedWhileItReceivesData() {
    TestCluster cluster = migrating(TestCluster.stable(3));
    cluster.withSpec(TestCluster.changed(cluster.spec()));

    assertThat(disruptions(cluster)).isEmpty();
  }

  @Test
  void isRestartedFirstIfOnlyItsProbeFails() {
    TestCluster cluster = joining(TestCluster.stable(3));
    cluster.withSpec(TestCluster.changed(cluster.spec()));

    assertThat(disruptions(cluster)).startsWith(POD);
  }

  @Test
  void servicesReachIt() {
    String services =
        "{podService: {}, seedsFinderServices: {loadBalancer: {loadBalancerSourceRanges: [0.0.0.0/0]}}}";
    JsonObject document = Clusters.specDocument(3).overlaidBy(Doc.of(services));
    TestCluster cluster = joining(TestCluster.stable(ClusterSpec.read(document)));
    cluster.reconcile();
    assertThat(publishesUnready(cluster, POD + "-pod")).isTrue();
    assertThat(publishesUnready(cluster, "demo-lb")).isFalse();

    cluster.podNames().forEach(pod -> cluster.pod(pod).joining());
    cluster.reconcile();
    assertThat(publishesUnready(cluster, "demo-lb")).isTrue();

    cluster.pod(POD).server(ServerContainerState.READY);
    cluster.reconcile();
    assertThat(publishesUnready(cluster, "demo-lb")).isFalse();
  }

  private static boolean publishesUnready(TestCluster cluster, String service) {
    return cluster
        .observed()
        .object(new ObjectRef(ObjectKind.SERVICE, service))
        .orElseThrow()
        .body()
        .text("spec", "publishNotReadyAddresses")
        .equals(Optional.of("true"));
  }

  private static List<String> disruptions(TestCluster cluster) {
    List<String> targets = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      cluster.reconcile().plan().steps().stream()
          .filter(WriteStep::disrupts)
          .forEach(step -> targets.add(step.target().name()));
      cluster.later(Duration.ofSeconds(10));
    }
    return targets;
  }

  private static TestCluster joining(TestCluster cluster) {
    cluster.pod(POD).joining();
    return cluster;
  }

  /** Only the joining node reports the migration. */
  private static TestCluster migrating(TestCluster cluster) {
    cluster
        .pod(POD)
        .responses()
        .set("statistics/migrate_partitions_remaining", "100")
        .set("cluster-stable", "ERROR:7:unstable cluster");
    return joining(cluster);
  }
}
