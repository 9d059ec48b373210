package io.acko.domain.policy.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.Requeue;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadinessGatePolicyTest {
  private static final String FIRST = "demo-0-0";
  private static final String OTHER = "0DD";

  /** Returns a stable cluster whose pods have the readiness gate. */
  private static TestCluster gated(int size, boolean opened) {
    TestCluster cluster = TestCluster.stable(gatedSpec(size));
    cluster.podNames().forEach(name -> cluster.pod(name).gated(opened));
    return cluster;
  }

  private static ClusterSpec gatedSpec(int size) {
    return ClusterSpec.read(
        Clusters.specDocument(size).overlaidBy(Doc.of("{podSpec: {readinessGateEnabled: true}}")));
  }

  /** Returns the gate updates as {@code pod=true}. */
  private static List<String> words(ReconcileDecision decision) {
    return decision.plan().steps().stream()
        .filter(WriteStep.SetReadinessGate.class::isInstance)
        .map(step -> (WriteStep.SetReadinessGate) step)
        .map(vouch -> vouch.pod() + "=" + vouch.satisfied())
        .toList();
  }

  @Test
  void setsGateOnceForMembers() {
    TestCluster cluster = gated(3, false);
    assertThat(words(cluster.reconcile()))
        .containsExactly("demo-0-0=true", "demo-0-1=true", "demo-0-2=true");

    cluster.podNames().forEach(name -> cluster.pod(name).gated(true));
    assertThat(words(cluster.reconcile())).isEmpty();
  }

  @Test
  void doesNothingWithoutReadinessGate() {
    assertThat(words(TestCluster.stable(3).reconcile())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "statistics/cluster_key=0DD",
        "statistics/cluster_key=0",
        "statistics/cluster_is_member=false",
        "statistics/migrate_allowed=false",
        "statistics/migrate_partitions_remaining=4096",
        "partition-generation=-1"
      })
  void waitsUntilJoinedAndMigrated(String fact) {
    TestCluster cluster = gated(3, false);
    String[] parts = fact.split("=", 2);
    cluster.pod(FIRST).responses().set(parts[0], parts[1]);
    assertThat(words(cluster.reconcile())).containsExactly("demo-0-1=true", "demo-0-2=true");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "statistics/cluster_key",
        "statistics/cluster_is_member",
        "statistics/migrate_allowed",
        "statistics/migrate_partitions_remaining",
        "partition-generation"
      })
  @Tag("F115")
  void unknownValueChangesNothing(String fact) {
    for (boolean before : List.of(true, false)) {
      TestCluster cluster = gated(3, before);
      cluster.pod(FIRST).responses().omit(fact);
      assertThat(words(cluster.reconcile())).noneMatch(word -> word.startsWith(FIRST));
    }
  }

  @Test
  void unreachableNodeKeepsCondition() {
    for (boolean before : List.of(true, false)) {
      TestCluster cluster = gated(3, before);
      cluster.pod(FIRST).unreachable();
      assertThat(words(cluster.reconcile())).noneMatch(word -> word.startsWith(FIRST));
    }
  }

  /** A cluster-wide migration would empty the Service. */
  @Test
  @Tag("F118")
  void migrationsDoNotClearGate() {
    TestCluster cluster = gated(3, true);
    cluster
        .podNames()
        .forEach(
            name ->
                cluster
                    .pod(name)
                    .responses()
                    .set("statistics/migrate_partitions_remaining", "4096")
                    .set("statistics/migrate_allowed", "false"));
    assertThat(words(cluster.reconcile())).isEmpty();
  }

  @Test
  void clearsGateOfIsolatedNode() {
    TestCluster cluster = gated(3, true);
    apart(cluster);
    assertThat(words(cluster.reconcile())).containsExactly("demo-0-0=false");
  }

  @Test
  void closesGateOnceForIsolatedPodThatStartedWithoutOperator() {
    TestCluster cluster = gated(3, true);
    cluster.pod(FIRST).withOpenGate();
    apart(cluster);
    assertThat(words(cluster.reconcile())).containsExactly("demo-0-0=false");

    cluster.pod(FIRST).gated(false);
    assertThat(words(cluster.reconcile())).isEmpty();
  }

  /** A closed gate would make the start of the pod depend on the operator. */
  @Test
  void keepsGateOpenForStartingPodThatIsStillAlone() {
    TestCluster cluster = gated(3, true);
    cluster.pod(FIRST).withOpenGate().server(ServerContainerState.JOINING);
    apart(cluster);
    assertThat(words(cluster.reconcile())).isEmpty();
  }

  @Test
  void clearsGateOfNonMember() {
    TestCluster cluster = gated(3, true);
    apart(cluster);
    cluster
        .pod(FIRST)
        .responses()
        .set("statistics/cluster_is_member", "false")
        .set("statistics/cluster_key", "0")
        .set("statistics/cluster_size", "0");
    assertThat(words(cluster.reconcile())).containsExactly("demo-0-0=false");
  }

  private static void apart(TestCluster cluster) {
    cluster
        .pod(FIRST)
        .responses()
        .set("statistics/cluster_key", OTHER)
        .set("statistics/cluster_size", "1");
    for (String name : List.of("demo-0-1", "demo-0-2")) {
      cluster.pod(name).responses().set("statistics/cluster_size", "2");
    }
  }

  /** Nodes report a new cluster at different times. */
  @Test
  void keepsGateDuringClusterChange() {
    TestCluster cluster = gated(3, true);
    cluster.pod(FIRST).responses().set("statistics/cluster_key", OTHER);
    assertThat(words(cluster.reconcile())).isEmpty();
  }

  /**
   * The gate is never cleared for a majority. Samples every 81st combination of the responses of
   * four nodes; 81 is coprime to the number of combinations.
   */
  @Test
  @Tag("full")
  void neverEmptiesService() {
    List<String> keys = List.of(TestCluster.KEY, OTHER, "0");
    List<String> sizes = List.of("0", "1", "2", "3", "4");
    int ways = keys.size() * sizes.size() + 1;
    for (int code = 0; code < ways * ways * ways * ways; code += 81) {
      TestCluster cluster = gated(4, true);
      int rest = code;
      for (String name : cluster.podNames()) {
        say(cluster, name, rest % ways, keys, sizes);
        rest /= ways;
      }
      long shut =
          new ReadinessGatePolicy().evaluate(cluster.context())
                  instanceof io.acko.domain.policy.PolicyResult.Apply act
              ? act.steps().size()
              : 0;
      assertThat(shut).as("code " + code).isLessThan(2);
    }
  }

  private static void say(
      TestCluster cluster, String name, int way, List<String> keys, List<String> sizes) {
    if (way == keys.size() * sizes.size()) {
      cluster.pod(name).unreachable();
    } else {
      String key = keys.get(way / sizes.size());
      cluster
          .pod(name)
          .responses()
          .set("statistics/cluster_key", key)
          .set("statistics/cluster_is_member", String.valueOf(!key.equals("0")))
          .set("statistics/cluster_size", sizes.get(way % sizes.size()));
    }
  }

  /** The second pod is created only after the first is ready. */
  @Test
  void firstOrderedReadyPodBecomesReadyAlone() {
    TestCluster cluster = gated(3, false);
    cluster.without("demo-0-1").without("demo-0-2").joined(TestCluster.KEY);
    assertThat(words(cluster.reconcile())).containsExactly("demo-0-0=true");
  }

  @Test
  void skipsUnreadyAndTerminatingPods() {
    TestCluster cluster = gated(3, false);
    cluster.pod(FIRST).server(ServerContainerState.RUNNING);
    cluster.pod("demo-0-1").terminating();
    assertThat(words(cluster.reconcile())).noneMatch(word -> !word.startsWith("demo-0-2"));
  }

  /** No watch event signals that the nodes have formed a cluster. */
  @Test
  void requeuesWhileGatesAreUnsatisfied() {
    TestCluster cluster = gated(3, false);
    cluster.podNames().forEach(name -> apartFromAll(cluster, name));
    cluster.reconcile();
    assertThat(cluster.lastResult().requeue().at().orElseThrow())
        .isBefore(cluster.now().plus(Duration.ofSeconds(30)));
  }

  private static void apartFromAll(TestCluster cluster, String name) {
    cluster
        .pod(name)
        .responses()
        .set("statistics/cluster_key", "AB" + name.hashCode())
        .set("statistics/cluster_size", "1");
  }

  @Test
  @Tag("F117")
  void setsGateWhilePaused() {
    TestCluster cluster = gated(3, true);
    cluster.withSpec(
        ClusterSpec.read(gatedSpec(3).document().overlaidBy(Doc.of("{paused: true}"))));
    cluster.pod(FIRST).gated(false);
    assertThat(words(cluster.reconcile())).containsExactly("demo-0-0=true");
    assertThat(cluster.lastResult().requeue()).isNotEqualTo(Requeue.ON_CHANGE);
  }

  /** An invalid spec does not affect a healthy pod. */
  @Test
  void setsGateWhileCircuitBreakerIsOpen() {
    TestCluster cluster = gated(3, true);
    cluster.withUnappliedSpec(
        ClusterSpec.read(gatedSpec(3).document().overlaidBy(Doc.of("{image: ''}"))));
    cluster.reconcile();
    ReconcilePlanner operator = new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);

    cluster.pod(FIRST).gated(false);
    assertThat(operator.nodesToQuery(cluster.observed()))
        .extracting(AerospikeEndpoint::pod)
        .containsExactlyElementsOf(new TreeSet<>(cluster.podNames()));
    assertThat(words(cluster.reconcile())).containsExactly("demo-0-0=true");
    assertThat(cluster.lastResult().requeue().at().orElseThrow())
        .isBefore(cluster.now().plus(Duration.ofMinutes(2)));
  }

  /** A rollout must continue without RBAC permission for pods/status. */
  @Test
  void failedGateUpdateBlocksNothingElse() {
    TestCluster cluster = gated(3, false);
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    boolean taken = false;
    for (int i = 0; i < 8 && !taken; i++) {
      ReconcileDecision decision = cluster.reconcile();
      assertThat(words(decision)).hasSize(3);
      taken = decision.plan().steps().stream().anyMatch(WriteStep::disrupts);
      cluster.later(Duration.ofSeconds(6));
    }
    assertThat(taken).isTrue();
  }

  @Test
  void rolloutCompletesWithReadinessGates() {
    TestCluster cluster = gated(3, true);
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    List<String> taken = new ArrayList<>();
    for (int i = 0; i < 60 && taken.size() < 3; i++) {
      ReconcileDecision decision = cluster.reconcile();
      for (WriteStep step : decision.plan().steps()) {
        if (step instanceof WriteStep.SetReadinessGate vouch) {
          cluster.pod(vouch.pod()).gated(vouch.satisfied());
        } else if (step.disrupts()) {
          taken.add(step.target().name());
          cluster.addPod(step.target().name(), 0, "AB" + taken.size()).gated(false);
          cluster.joined("AB" + taken.size());
        }
      }
      cluster.later(Duration.ofSeconds(6));
    }
    assertThat(taken).containsExactly("demo-0-2", "demo-0-1", "demo-0-0");
    cluster.reconcile();
  }
}
