package io.acko.domain.policy.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.Statuses;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Covers B001: no pod is evicted during migrations. */
class PdbPolicyTest {
  private static final String NEW_KEY = "A1";

  @Test
  @Tag("B001")
  void stableClusterAllowsConfiguredEvictionsWithoutWrites() {
    assertThat(allowed(TestCluster.stable(3))).contains("1");
    assertThat(allowed(TestCluster.stable(TestCluster.withReplicationFactor(wanting(3, 2), 3))))
        .contains("2");
    TestCluster cluster = TestCluster.stable(3);
    assertThat(budgets(cluster, Duration.ofMinutes(10))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"2, 2, 1", "25%, 2, 1", "10%, 2, 10%", "100%, 3, 2", "25%, 3, 25%", "3, 1, 1"})
  void replicationFactorLimitsMaxUnavailable(String asked, int copies, String most) {
    JsonValue share =
        asked.endsWith("%") ? JsonValue.of(asked) : JsonValue.of(Integer.parseInt(asked));
    ClusterSpec six =
        ClusterSpec.read(TestCluster.spec(6).document().with("maxUnavailable", share));

    assertThat(allowed(TestCluster.stable(TestCluster.withReplicationFactor(six, copies))))
        .contains(most);
  }

  static List<Arguments> unrest() {
    return List.of(
        unrest("a pod is not ready", w -> w.pod("demo-0-1").server(ServerContainerState.RUNNING)),
        unrest("a pod goes", w -> w.pod("demo-0-1").terminating()),
        unrest("a pod is not there", w -> w.without("demo-0-1")),
        unrest("a pod is down", w -> w.pod("demo-0-1").down("CrashLoopBackOff")),
        unrest("a server is silent", w -> w.pod("demo-0-1").unreachable()),
        unrest("partitions migrate", w -> report(w, "migrate_partitions_remaining", "7")),
        unrest("a counter is unreadable", w -> report(w, "migrate_partitions_remaining", "?")),
        unrest("a rebalance is due", w -> report(w, "migrate_allowed", "false")),
        unrest("a member is missed", w -> report(w, "cluster_size", "2")),
        unrest("a server left", w -> report(w, "cluster_key", "B2")));
  }

  private static Arguments unrest(String what, Consumer<TestCluster> change) {
    return Arguments.of(what, change);
  }

  private static void report(TestCluster cluster, String statistic, String value) {
    cluster.pod("demo-0-1").responses().set("statistics/" + statistic, value);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("unrest")
  @Tag("full")
  void blocksEvictionsWhileUnstable(String what, Consumer<TestCluster> change) {
    TestCluster cluster = TestCluster.stable(3);
    change.accept(cluster);

    cluster.reconcile();

    assertThat(allowed(cluster)).as(what).contains("0%");
    cluster.later(Duration.ofHours(3));
    assertThat(budgets(cluster, Duration.ofMinutes(10))).as("no repeated write").isEmpty();
    assertThat(allowed(cluster)).contains("0%");
  }

  @Test
  void nodeThatRespondsOnlyNowAndThenDoesNotReopenThePdbEachTime() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.reconcile();
    List<String> seen = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      cluster.pod("demo-0-1").unreachable();
      cluster.later(Duration.ofSeconds(2)).reconcile();
      cluster.joined(TestCluster.KEY);
      cluster.later(Duration.ofSeconds(2)).reconcile();
      cluster.later(Duration.ofSeconds(2)).reconcile();
      seen.add(allowed(cluster).orElseThrow());
    }

    assertThat(seen).containsExactly("1", "1", "1", "0%", "0%", "0%", "0%", "0%");
    budgets(cluster, Duration.ofMinutes(3));
    assertThat(allowed(cluster)).contains("1");
  }

  @Test
  @Tag("full")
  void usesMinAvailableIfAnEvictionCanEmptyARack() {
    TestCluster cluster = TestCluster.stable(withRacks(3, "[{id: 1}, {id: 2}]"));
    budgets(cluster, Duration.ofMinutes(1));
    assertThat(limit(cluster)).isEqualTo(Doc.of("{minAvailable: 2}"));
    assertThat(budgets(cluster, Duration.ofMinutes(10))).isEmpty();

    cluster.pod("demo-1-0").unreachable();
    cluster.reconcile();
    assertThat(limit(cluster)).isEqualTo(Doc.of("{minAvailable: 100%}"));

    assertThat(allowed(TestCluster.stable(withRacks(4, "[{id: 1}, {id: 2}]")))).contains("1");
  }

  @Test
  void scaleUpWaitsUntilMinAvailableBlocksEvictions() {
    TestCluster cluster = TestCluster.stable(withRacks(3, "[{id: 1}, {id: 2}]"));
    budgets(cluster, Duration.ofMinutes(1));
    cluster.withUnappliedSpec(withRacks(6, "[{id: 1}, {id: 2}]"));

    cluster.reconcile();
    assertThat(limit(cluster)).isEqualTo(Doc.of("{minAvailable: 100%}"));
    assertThat(cluster.replicasOf("demo-2")).isEqualTo(1);

    cluster.reconcile();
    assertThat(cluster.replicasOf("demo-2")).isEqualTo(2);
  }

  private static ClusterSpec withRacks(int size, String racks) {
    return ClusterSpec.read(
        TestCluster.spec(size)
            .document()
            .overlaidBy(Doc.of("{rackConfig: {racks: " + racks + "}}")));
  }

  private static JsonObject limit(TestCluster cluster) {
    return cluster.observed().object(budget()).orElseThrow().body().map("spec").without("selector");
  }

  /** ACKO's PDB only counts ready pods, so a second drain removes the last replica. */
  @Test
  @Tag("B001")
  @Tag("full")
  void secondDrainWaitsForMigrations() {
    TestCluster cluster = TestCluster.stable(5);
    cluster.pod("demo-0-4").terminating();
    cluster.reconcile();
    assertThat(allowed(cluster)).as("one is leaving").contains("0%");
    cluster.addPod("demo-0-4", 0, NEW_KEY);
    cluster.joined(NEW_KEY);
    cluster.pod("demo-0-4").responses().set("statistics/migrate_partitions_remaining", "90");
    assertThat(budgets(cluster, Duration.ofMinutes(1))).isEmpty();
    assertThat(allowed(cluster)).as("all ready, one still migrating").contains("0%");

    cluster.joined(NEW_KEY);
    cluster.reconcile();
    assertThat(allowed(cluster)).as("stable once").contains("0%");
    assertThat(cluster.lastResult().requeue().at().orElseThrow())
        .isBeforeOrEqualTo(cluster.now().plusSeconds(5));
    cluster.later(Duration.ofSeconds(5));
    cluster.reconcile();
    assertThat(allowed(cluster)).as("stable twice").contains("1");
    assertThat(budgets(cluster, Duration.ofMinutes(10))).isEmpty();
  }

  @Test
  @Tag("full")
  void blocksEvictionsOnceForWholeRollout() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.status(Statuses.applied(cluster.status(), TestCluster.spec(3).document()));
    cluster.withSpec(TestCluster.changed(TestCluster.spec(3)));
    List<String> reported = new ArrayList<>();
    int taken = 0;
    for (int second = 0; second < 80; second++) {
      List<WriteStep> steps = cluster.reconcile().plan().steps();
      steps.forEach(step -> reported.add(word(step)));
      for (WriteStep step : steps) {
        if (step instanceof WriteStep.RestartPod one) {
          assertThat(allowed(cluster)).contains("0%");
          taken++;
          String key = "A" + taken;
          cluster.addPod(one.pod(), 0, key);
          cluster.joined(key);
        }
      }
      cluster.later(Duration.ofSeconds(1));
    }
    assertThat(reported)
        .containsExactly(
            "budget 0%", "takes demo-0-2", "takes demo-0-1", "takes demo-0-0", "budget 1");
  }

  private static String word(WriteStep step) {
    if (step instanceof WriteStep.RestartPod one) {
      return "takes " + one.pod();
    }
    return step instanceof WriteStep.Apply one && one.target().equals(budget())
        ? "budget " + one.manifest().body().map("spec").text("maxUnavailable").orElse("?")
        : step.toString();
  }

  @Test
  void cancelledDisruptionAllowsEvictionsAgain() {
    TestCluster cluster = TestCluster.stable(3).withSpec(TestCluster.changed(TestCluster.spec(3)));
    cluster.reconcile();
    cluster.later(Duration.ofSeconds(1)).reconcile();
    assertThat(allowed(cluster)).contains("0%");

    cluster.withSpec(TestCluster.spec(3));
    budgets(cluster, Duration.ofMinutes(1));

    assertThat(allowed(cluster)).contains("1");
  }

  /** A cluster that never formed has no data. */
  @Test
  void newClusterAllowsEvictions() {
    TestCluster cluster =
        TestCluster.fresh(TestCluster.spec(3)).operatorState(PersistedOperatorState.EMPTY);
    cluster.podNames().forEach(name -> cluster.pod(name).server(ServerContainerState.ABSENT));
    assertThat(budgets(cluster, Duration.ofMinutes(1))).isEmpty();
    assertThat(allowed(cluster)).contains("1");
  }

  @Test
  void restoresEditedPdbDuringMigrations() {
    TestCluster cluster = TestCluster.stable(3);
    report(cluster, "migrate_partitions_remaining", "7");
    cluster.withoutObject(budget());
    cluster.reconcile();
    assertThat(allowed(cluster)).contains("0%");
  }

  @Test
  void createsNoPdbWhenDisabled() {
    ClusterSpec spec =
        ClusterSpec.read(TestCluster.spec(3).document().with("disablePDB", JsonValue.of(true)));
    TestCluster cluster = TestCluster.stable(spec);
    report(cluster, "migrate_partitions_remaining", "7");
    cluster.reconcile();
    assertThat(allowed(cluster)).isEmpty();
  }

  @Test
  void deletesPdbOnlyWhenDisabled() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.withSpec(
        ClusterSpec.read(cluster.spec().document().with("disablePDB", JsonValue.of(true))));
    assertThat(cluster.reconcile().plan().steps())
        .singleElement()
        .isInstanceOfSatisfying(
            WriteStep.Delete.class, step -> assertThat(step.target()).isEqualTo(budget()));
  }

  @ParameterizedTest
  @CsvSource({"3, 1, 1", "3, 2, 1", "4, 3, 2"})
  void maxUnavailableDefaultsToReplicationFactorMinusOne(int size, int factor, String expected) {
    assertThat(
            allowed(
                TestCluster.stable(
                    TestCluster.withReplicationFactor(TestCluster.spec(size), factor))))
        .contains(expected);
  }

  @Test
  void higherReplicationFactorAllowsNoMoreEvictionsUntilApplied() {
    ClusterSpec applied = TestCluster.withReplicationFactor(TestCluster.spec(4), 2);
    TestCluster cluster = TestCluster.stable(TestCluster.withReplicationFactor(applied, 3));
    cluster.status(cluster.status().withAppliedSpec(applied.document())).reconcile();
    assertThat(allowed(cluster)).contains("1");
  }

  /** The factor was lowered and raised again before any rollout completed. */
  @Test
  void replicationFactorOfRunningNodesLimitsEvictions() {
    ClusterSpec raised = TestCluster.withReplicationFactor(TestCluster.spec(4), 3);
    TestCluster cluster = TestCluster.stable(TestCluster.withReplicationFactor(raised, 2));
    cluster.withSpec(raised).status(cluster.status().withAppliedSpec(raised.document()));

    cluster.reconcile();

    assertThat(allowed(cluster)).contains("1");
  }

  @Test
  @Tag("B193")
  void deletesOwnedRackPdbsAfterTheClusterPdbExists() {
    TestCluster cluster = TestCluster.stable(3);
    ObservedObject ours = cluster.observed().object(budget()).orElseThrow();
    ObjectRef owned = new ObjectRef(budget().kind(), "demo-1-pdb");
    ObjectRef foreign = new ObjectRef(budget().kind(), "demo-2-pdb");
    cluster
        .withoutObject(budget())
        .withObject(
            new ObservedObject(owned, ours.uid(), ours.version(), ours.owner(), false, ours.body()))
        .withObject(
            new ObservedObject(
                foreign, ours.uid(), ours.version(), Optional.empty(), false, ours.body()));

    assertThat(cluster.reconcile().plan().steps())
        .extracting(WriteStep::target)
        .containsExactly(budget());
    assertThat(cluster.reconcile().plan().steps())
        .singleElement()
        .isInstanceOfSatisfying(
            WriteStep.Delete.class, step -> assertThat(step.target()).isEqualTo(owned));
  }

  private static ClusterSpec wanting(int size, int most) {
    return ClusterSpec.read(
        TestCluster.spec(size).document().with("maxUnavailable", JsonValue.of(most)));
  }

  private static ObjectRef budget() {
    return Clusters.resource(TestCluster.spec(3)).names().disruptionBudget();
  }

  private static Optional<String> allowed(TestCluster cluster) {
    return cluster
        .observed()
        .object(budget())
        .map(ObservedObject::body)
        .flatMap(body -> body.map("spec").text("maxUnavailable"));
  }

  private static List<WriteStep> budgets(TestCluster cluster, Duration within) {
    List<WriteStep> written = new ArrayList<>();
    for (long time = 0; time < within.toSeconds(); time += 5) {
      cluster.reconcile().plan().steps().stream()
          .filter(step -> step.target().equals(budget()))
          .forEach(written::add);
      cluster.later(Duration.ofSeconds(5));
    }
    return written;
  }
}
