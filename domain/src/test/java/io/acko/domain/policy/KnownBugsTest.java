package io.acko.domain.policy;

import static io.acko.domain.policy.ScaleDowns.next;
import static io.acko.domain.policy.ScaleDowns.rescale;
import static io.acko.domain.policy.ScaleDowns.scalingDown;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Statuses;
import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.diff.ChangeImpact;
import io.acko.domain.aerospike.diff.ConfigChangeSet;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.GetConfigQuery;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Regression tests for known bugs of ACKO and other operators, tagged with their IDs. */
class KnownBugsTest {
  private static final Duration LONG = Duration.ofMinutes(10);

  private static TestCluster changed(int size) {
    TestCluster cluster = TestCluster.stable(size);
    return cluster.withSpec(TestCluster.changed(cluster.spec()));
  }

  private static List<WriteStep> disruptions(TestCluster cluster, Duration within) {
    return next(cluster, within).stream().filter(WriteStep::disrupts).toList();
  }

  /** The server is PID 1, and ACKO's warm restart signal crashes it. */
  @Test
  @Tag("B005")
  @Tag("B128")
  @Tag("F014")
  @Tag("F016")
  void neverRestartsServerInPlace() {
    assertThat(Arrays.stream(WriteStep.class.getPermittedSubclasses()).map(Class::getSimpleName))
        .noneMatch(name -> name.contains("Exec") || name.contains("Signal"));
    assertThat(disruptions(changed(3), LONG)).hasOnlyElementsOfType(WriteStep.RestartPod.class);
  }

  @Test
  @Tag("F023")
  void accessAddressesDoNotTurnDynamicChangeIntoRestart() {
    JsonObject access = JsonObject.build().put("accessType", "hostInternal").build();
    ClusterSpec spec =
        ClusterSpec.read(TestCluster.spec(3).document().with("aerospikeNetworkPolicy", access));
    assertThat(change(spec, TestCluster.changed(spec)).impact()).isEqualTo(ChangeImpact.DYNAMIC);
  }

  @Test
  @Tag("B167")
  @Tag("F019")
  void networkSettingsKeepTheirSection() {
    ClusterSpec spec = TestCluster.spec(3);
    JsonObject config = spec.aerospikeConfig().orElseThrow();
    JsonObject network = config.map("network");
    JsonObject heartbeat = network.map("heartbeat").with("interval", JsonValue.of(200));
    ClusterSpec other =
        ClusterSpec.read(
            spec.document()
                .with(
                    "aerospikeConfig",
                    config.with("network", network.with("heartbeat", heartbeat))));
    assertThat(change(spec, other).commands())
        .extracting(SetConfigCommand::text)
        .containsExactly("set-config:context=network;heartbeat.interval=200");
  }

  private static ConfigChangeSet change(ClusterSpec from, ClusterSpec to) {
    return ServerConfig.of(from, Rack.IMPLICIT)
        .changeTo(ServerConfig.of(to, Rack.IMPLICIT), Clusters.resource(to).names(), to);
  }

  @Test
  @Tag("F024")
  void readsRuntimeConfigOnlyForDynamicChanges() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.status(Statuses.applied(cluster.status(), cluster.spec().document()));
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    assertThat(GetConfigQuery.of(cluster.observed())).isEmpty();
  }

  @Test
  @Tag("F025")
  void reportsEachRestartOnce() {
    TestCluster cluster = changed(3);
    List<ClusterEvent> events = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      cluster.reconcile();
      events.addAll(cluster.lastResult().events());
      cluster.later(Duration.ofSeconds(2));
    }
    for (int i = 0; i < 20; i++) {
      if (cluster.reconcile().plan().steps().isEmpty()) {
        events.addAll(cluster.lastResult().events());
      }
      cluster.later(Duration.ofSeconds(1));
    }
    assertThat(events).extracting(ClusterEvent::reason).doesNotContain("RollingRestartCompleted");
    assertThat(events.stream().map(ClusterEvent::dedupKey)).doesNotHaveDuplicates();
  }

  @Test
  @Tag("F026")
  void respectsUserPdb() {
    assertThat(manner(changed(3)))
        .as("the operator owns the PDB")
        .isEqualTo(WriteStep.RemovalMethod.DELETE);
    ClusterSpec spec =
        ClusterSpec.read(TestCluster.spec(3).document().with("disablePDB", JsonValue.of(true)));
    TestCluster guardedByOthers = TestCluster.stable(spec).withSpec(TestCluster.changed(spec));
    assertThat(manner(guardedByOthers)).isEqualTo(WriteStep.RemovalMethod.EVICT);
  }

  private static WriteStep.RemovalMethod manner(TestCluster cluster) {
    return ((WriteStep.RestartPod) disruptions(cluster, LONG).getFirst()).method();
  }

  /** Community Edition rejects quiesce. */
  @Test
  @Tag("B011")
  @Tag("F027")
  void neverSendsQuiesce() {
    assertThat(Arrays.stream(AdminCommand.class.getPermittedSubclasses()).map(Class::getSimpleName))
        .noneMatch(name -> name.contains("Quiesce"));
  }

  @Test
  @Tag("F042")
  void scalesUpNewRackBeforeScalingDownOthers() {
    TestCluster cluster = TestCluster.stable(racks(4, 1)).withSpec(racks(4, 1, 2));
    assertThat(cluster.replicasOf("demo-2")).isEqualTo(1);
    assertThat(cluster.replicasOf("demo-1")).isEqualTo(4);
    assertThat(disruptions(cluster, LONG)).as("while the new pods are unready").isEmpty();
    cluster.addPod("demo-2-0", 2, "0");
    assertThat(disruptions(cluster.joined("9F"), LONG)).as("before the second pod").isEmpty();
    assertThat(cluster.replicasOf("demo-2")).isEqualTo(2);
    cluster.addPod("demo-2-1", 2, "0");
    cluster.joined("A0");
    assertThat(rescale(cluster).target().name()).isEqualTo("demo-1");
  }

  private static ClusterSpec racks(int size, int... ids) {
    List<JsonObject> racks =
        Arrays.stream(ids).mapToObj(id -> JsonObject.build().put("id", id).build()).toList();
    return ClusterSpec.read(
        Clusters.specDocument(size)
            .with("rackConfig", JsonObject.EMPTY.with("racks", JsonArray.of(racks))));
  }

  /** Community Edition needs no login for info commands. */
  @Test
  @Tag("F045")
  void aclUsersDoNotBlockScaleDown() {
    JsonObject user =
        JsonObject.build()
            .put("name", "admin")
            .put("secretName", "admin")
            .put("roles", JsonArray.ofTexts(List.of("sys-admin", "user-admin")))
            .build();
    JsonObject desired = JsonObject.EMPTY.with("users", JsonArray.of(user));
    TestCluster cluster =
        TestCluster.stable(
            ClusterSpec.read(
                TestCluster.spec(4).document().with("aerospikeAccessControl", desired)));
    cluster.withSpec(
        ClusterSpec.read(TestCluster.spec(3).document().with("aerospikeAccessControl", desired)));
    assertThat(rescale(cluster).replicas()).isEqualTo(3);
  }

  @Test
  @Tag("B004")
  void correctionReachesCrashingPod() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-2").down("CrashLoopBackOff: exit code 1");
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    assertThat(next(cluster, Duration.ofMinutes(1)))
        .singleElement()
        .satisfies(step -> assertThat(step.target().name()).isEqualTo("demo-0-2"));
  }

  /** Loading an index may take half an hour. */
  @Test
  @Tag("B007")
  @Tag("B086")
  void waitsForSlowStart() {
    TestCluster cluster = changed(3);
    assertThat(disruptions(cluster, LONG)).hasSize(1);
    cluster.addPod("demo-0-2", 0, "0").server(ServerContainerState.RUNNING);
    for (int minute = 0; minute < 45; minute++) {
      assertThat(cluster.reconcile().plan().steps()).isEmpty();
      cluster.later(Duration.ofMinutes(1));
    }
    assertThat(cluster.status().failedReconcileCount()).isZero();
  }

  @Test
  @Tag("B009")
  void waitsForMigrationsBetweenRestarts() {
    TestCluster cluster = changed(3);
    cluster.pod("demo-0-0").responses().set("statistics/migrate_partitions_remaining", "1");
    assertThat(disruptions(cluster, LONG)).isEmpty();
    cluster.joined("5EEE");
    assertThat(disruptions(cluster, LONG)).hasSize(1);
  }

  /** One edit changes both the size and the configuration. */
  @Test
  @Tag("B014")
  void awaitsNewPodsBeforeRestartingOldOnes() {
    TestCluster cluster = TestCluster.stable(3).withSpec(TestCluster.changed(TestCluster.spec(5)));
    assertThat(cluster.replicasOf("demo-0")).isEqualTo(4);
    assertThat(disruptions(cluster, LONG)).isEmpty();
    cluster.addPod("demo-0-3", 0, "0");
    assertThat(disruptions(cluster.joined("A0"), LONG)).isEmpty();
    assertThat(cluster.replicasOf("demo-0")).isEqualTo(5);
    cluster.addPod("demo-0-4", 0, "0").server(ServerContainerState.ABSENT);
    assertThat(disruptions(cluster, LONG)).isEmpty();
    assertThat(cluster.pod("demo-0-3").isAnswering()).isTrue();
  }

  @Test
  @Tag("B021")
  void migrationsBlockScaleDown() {
    TestCluster cluster = scalingDown(4, 3);
    cluster.pod("demo-0-1").responses().set("statistics/migrate_partitions_remaining", "7");
    assertThat(disruptions(cluster, LONG)).isEmpty();
  }

  @Test
  @Tag("B066")
  @Tag("F144")
  void newClusterWithBadImageIsNotCompleted() {
    TestCluster cluster = TestCluster.fresh(TestCluster.spec(3));
    cluster.podNames().forEach(pod -> cluster.pod(pod).down("ImagePullBackOff: no such image"));
    cluster.reconcile();
    assertThat(cluster.status().phase()).isNotEqualTo(Optional.of(ClusterPhase.COMPLETED));
    assertThat(cluster.status().phaseReason()).contains("ImagePullBackOff");
  }

  @Test
  @Tag("B069")
  void statusNamesPodAndCurrentProblem() {
    TestCluster cluster = TestCluster.fresh(TestCluster.spec(3));
    cluster.pod("demo-0-0").down("Unschedulable: no volume");
    cluster.reconcile();
    assertThat(ready(cluster)).contains("demo-0-0", "Unschedulable");
    cluster.pod("demo-0-0").down("CrashLoopBackOff: exit code 1");
    cluster.later(Duration.ofMinutes(1)).reconcile();
    assertThat(ready(cluster)).contains("demo-0-0", "CrashLoopBackOff");
  }

  private static String ready(TestCluster cluster) {
    return cluster.status().condition(ConditionType.READY).map(Condition::message).orElse("");
  }

  /** All pods are ready, but Aerospike has split. */
  @Test
  @Tag("B071")
  void splitClusterIsNotCompletedOrDisrupted() {
    TestCluster cluster = changed(3);
    cluster
        .pod("demo-0-2")
        .responses()
        .set("statistics/cluster_key", "A10E")
        .set("statistics/cluster_size", "1");
    for (int i = 0; i < 30; i++) {
      ReconcileDecision decision = cluster.reconcile();
      assertThat(decision.plan().steps().stream().filter(WriteStep::disrupts)).isEmpty();
      cluster.later(Duration.ofSeconds(10));
    }
    assertThat(cluster.status().phase()).isNotEqualTo(Optional.of(ClusterPhase.COMPLETED));
    assertThat(ready(cluster)).contains("demo-0-2", "cluster");
    assertThat(cluster.status().condition(ConditionType.DISRUPTION_BLOCKED))
        .hasValueSatisfying(
            held -> {
              assertThat(held.status()).isEqualTo(Condition.Status.TRUE);
              assertThat(held.reason()).isEqualTo("ClusterSizeMismatch");
              assertThat(held.message()).contains("demo-0-2");
            });
  }

  @Test
  @Tag("B072")
  @Tag("F146")
  void repeatedReconcileWritesNothing() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.reconcile();
    for (int minute = 0; minute < 10; minute++) {
      cluster.later(Duration.ofMinutes(1)).reconcile();
      var before = cluster.status();
      cluster.reconcile();
      assertThat(cluster.status()).isEqualTo(before);
      assertThat(cluster.lastResult().events()).isEmpty();
    }
  }

  /** Two controllers compete for spec.size. */
  @Test
  @Tag("B149")
  @Tag("full")
  void flappingSizeRemovesNoPod() {
    TestCluster cluster = ScaleDowns.scaledUp(3, 5);
    for (int i = 0; i < 80; i++) {
      ScaleDowns.resize(cluster, i % 2 == 0 ? 3 : 5);
      assertThat(cluster.reconcile().plan().steps().stream().filter(WriteStep::disrupts)).isEmpty();
      cluster.later(Duration.ofSeconds(5));
      assertThat(cluster.reconcile().plan().steps().stream().filter(WriteStep::disrupts)).isEmpty();
      cluster.later(Duration.ofSeconds(5));
    }
  }
}
