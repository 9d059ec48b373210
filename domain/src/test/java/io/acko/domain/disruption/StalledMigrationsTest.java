package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.disruption.facts.StalledMigrations;
import io.acko.domain.plan.WriteStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests a cluster that stalled on different replication factors, which are now equal. */
class StalledMigrationsTest {
  private static final Duration LONG = Duration.ofMinutes(5);

  private static TestCluster frozen(TestCluster cluster) {
    for (String pod : cluster.podNames()) {
      cluster
          .pod(pod)
          .responses()
          .set("statistics/migrate_allowed", "false")
          .set("cluster-stable", "ERROR:7:unstable cluster");
    }
    return cluster;
  }

  /** Returns the pods that are made to rejoin within the given time. */
  private static List<String> taken(TestCluster cluster, Duration within) {
    List<String> taken = new ArrayList<>();
    for (long second = 0; second < within.toSeconds() && taken.isEmpty(); second += 10) {
      for (WriteStep step : cluster.reconcile().plan().steps()) {
        assertThat(step.disrupts()).isFalse();
        if (step instanceof WriteStep.SendInfoCommands send
            && send.commands().contains(AdminCommand.resetHeartbeat())) {
          send.nodes().forEach(node -> taken.add(node.pod()));
        }
      }
      cluster.later(Duration.ofSeconds(10));
    }
    return taken;
  }

  @Test
  void oneNodeRejoinsWithoutRestart() {
    assertThat(taken(frozen(TestCluster.stable(3)), LONG)).containsExactly("demo-0-0");
  }

  /** Every cluster looks stalled briefly after a change. */
  @Test
  void waitsForStallThreshold() {
    TestCluster cluster = frozen(TestCluster.stable(3));
    assertThat(taken(cluster, Duration.ofSeconds(110))).isEmpty();
    cluster.joined(TestCluster.KEY);
    assertThat(taken(cluster, LONG)).isEmpty();
    assertThat(taken(frozen(cluster), Duration.ofSeconds(110))).as("restarted").isEmpty();
  }

  /** In each case it is unknown whether the cluster is stalled. */
  @Test
  void requiresStallOnEveryNode() {
    Map<String, Consumer<TestCluster>> doubts =
        Map.ofEntries(
            fact("one may migrate", "statistics/migrate_allowed", "true", false),
            fact("one is in no cluster", "statistics/cluster_is_member", "false", false),
            fact("one has not met all", "namespace/test/ns_cluster_size", "2", false),
            fact("unequal factors", "namespace/test/replication-factor", "3", false),
            Map.entry("silence", cluster -> cluster.pod("demo-0-1").unreachable()));
    doubts.forEach(
        (name, doubt) -> {
          TestCluster cluster = frozen(TestCluster.stable(3));
          doubt.accept(cluster);
          assertThat(taken(cluster, LONG)).as(name).isEmpty();
        });
  }

  @Test
  void endsStallOfClustersThatMetAfterAPartition() {
    TestCluster cluster = frozen(TestCluster.stable(3));
    cluster.pod("demo-0-1").responses().set("statistics/cluster_key", "5EEE");

    assertThat(taken(cluster, LONG)).containsExactly("demo-0-0");
  }

  /** A server of version 8.2 responds to nothing until it has been in a cluster. */
  @Test
  void seesTheStallBesideASilentServerThatTheOthersHaveMet() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.reconcile();
    frozen(cluster).pod("demo-0-2").waitingSilently();
    cluster.reporting("statistics/cluster_size", "2");
    cluster.reporting("namespace/test/ns_cluster_size", "3");

    assertThat(StalledMigrations.isStalled(cluster.observed())).isTrue();
  }

  private static Map.Entry<String, Consumer<TestCluster>> fact(
      String name, String fact, String value, boolean all) {
    return Map.entry(
        name,
        cluster ->
            (all ? cluster.podNames() : List.of("demo-0-1"))
                .forEach(pod -> cluster.pod(pod).responses().set(fact, value)));
  }

  @Test
  void pendingRestartDoesNotBlockTheRejoin() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    assertThat(taken(frozen(cluster), LONG)).hasSize(1);
  }
}
