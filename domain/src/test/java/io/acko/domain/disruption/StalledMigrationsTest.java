package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.PersistedOperatorState;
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

  /** Returns the pods that are disrupted within the given time. */
  private static List<String> taken(TestCluster cluster, Duration within) {
    List<String> taken = new ArrayList<>();
    for (long second = 0; second < within.toSeconds() && taken.isEmpty(); second += 10) {
      cluster.reconcile().plan().steps().stream()
          .filter(WriteStep::disrupts)
          .filter(step -> step.target().kind() == ObjectKind.POD)
          .forEach(step -> taken.add(step.target().name()));
      cluster.later(Duration.ofSeconds(10));
    }
    return taken;
  }

  @Test
  void restartsOnePodToResumeMigrations() {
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

  /** In each case it is unknown whether all replicas exist or the cluster is stalled. */
  @Test
  void requiresUnchangedLastStableState() {
    Map<String, Consumer<TestCluster>> doubts =
        Map.ofEntries(
            fact("another key", "statistics/cluster_key", "5EEE", true),
            fact("one of another key", "statistics/cluster_key", "5EEE", false),
            fact("one may migrate", "statistics/migrate_allowed", "true", false),
            fact("one calls it stable", "cluster-stable", TestCluster.KEY, false),
            fact("partitions wait", "statistics/migrate_partitions_remaining", "1", false),
            fact("members are missed", "statistics/cluster_integrity", "false", false),
            fact("one is in no cluster", "statistics/cluster_is_member", "false", false),
            fact("a smaller cluster", "statistics/cluster_size", "2", true),
            fact("no map yet", "partition-generation", "-1", false),
            fact("one copy", "namespace/test/effective_replication_factor", "1", true),
            fact("unequal factors", "namespace/test/replication-factor", "3", false),
            Map.entry("silence", cluster -> cluster.pod("demo-0-1").unreachable()),
            fact("a new process", "statistics/uptime", "5", false),
            Map.entry("a new pod", cluster -> frozen(again(cluster))),
            Map.entry(
                "no stable state was observed",
                cluster -> cluster.operatorState(PersistedOperatorState.EMPTY)));
    doubts.forEach(
        (name, doubt) -> {
          TestCluster cluster = frozen(TestCluster.stable(3));
          doubt.accept(cluster);
          assertThat(taken(cluster, LONG)).as(name).isEmpty();
        });
  }

  private static TestCluster again(TestCluster cluster) {
    cluster.addPod("demo-0-1", 0, TestCluster.KEY);
    return cluster;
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
  void stallDoesNotBlockPendingRestart() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    assertThat(taken(frozen(cluster), LONG)).hasSize(1);
  }
}
