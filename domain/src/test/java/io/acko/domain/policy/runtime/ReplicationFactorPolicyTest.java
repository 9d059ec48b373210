package io.acko.domain.policy.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.FullText;
import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.status.Reason;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicationFactorPolicyTest {
  private static final String COPIES =
      "set-config:context=namespace;namespace=test;replication-factor=";
  private static final ClusterSpec THREE_COPIES =
      TestCluster.withReplicationFactor(Clusters.spec(3), 3);

  /** Returns three nodes whose replication factor changes from 2 to 3. */
  private static TestCluster changing() {
    return TestCluster.stable(3).withUnappliedSpec(THREE_COPIES);
  }

  private static TestCluster reported(TestCluster cluster) {
    cluster.podNames().forEach(pod -> cluster.pod(pod).has(COPIES, "3"));
    return cluster;
  }

  /** One container has restarted with the previous factor. */
  private static TestCluster oneStartedAgain() {
    TestCluster cluster = reported(TestCluster.stable(3).withSpec(THREE_COPIES));
    cluster.pod("demo-0-1").restartContainer().has(COPIES, "2");
    return cluster;
  }

  private static TestCluster shutOut(TestCluster cluster, String pod) {
    cluster
        .pod(pod)
        .responses()
        .set("statistics/cluster_size", "0")
        .set("statistics/cluster_key", "0")
        .set("statistics/migrate_allowed", "false");
    return cluster;
  }

  private static List<WriteStep> steps(TestCluster cluster) {
    List<WriteStep> all = cluster.reconcile().plan().steps();
    // A PDB update takes a reconcile of its own.
    boolean alone =
        !all.isEmpty()
            && all.stream()
                .allMatch(step -> step.target().kind() == ObjectKind.POD_DISRUPTION_BUDGET);
    return (alone ? cluster.reconcile().plan().steps() : all)
        .stream().filter(step -> step.target().kind() != ObjectKind.POD_DISRUPTION_BUDGET).toList();
  }

  private static List<String> sentTo(List<WriteStep> steps) {
    return steps.stream()
        .filter(WriteStep.SendInfoCommands.class::isInstance)
        .map(WriteStep.SendInfoCommands.class::cast)
        .filter(step -> step.commands().getFirst() instanceof AdminCommand.SetConfig)
        .flatMap(step -> step.nodes().stream())
        .map(AerospikeEndpoint::pod)
        .toList();
  }

  private static List<WriteStep> applied(List<WriteStep> steps) {
    return steps.stream().filter(WriteStep.Apply.class::isInstance).toList();
  }

  /** Each node stores 55% now and would store 82%, above stop-writes-used-pct. */
  private static TestCluster tooFullForThreeReplicas() {
    TestCluster cluster = changing();
    for (String pod : cluster.podNames()) {
      cluster.pod(pod).responses().set("namespace/test/data_used_bytes", "550000000");
    }
    return cluster;
  }

  @Test
  void higherFactorWaitsForRoom() {
    TestCluster cluster = tooFullForThreeReplicas();
    assertThat(steps(cluster)).isEmpty();
    assertThat(cluster.status().phaseReason())
        .contains("new replication factor", "85%", "stop-writes-used-pct");
  }

  /** Three replicas would fit on four nodes, but not on the three that would get the factor. */
  @Test
  void higherFactorWaitsForAPodThatIsAway() {
    TestCluster cluster = TestCluster.stable(4).without("demo-0-3").joined("ABC");
    cluster.reporting("namespace/test/data_used_bytes", "550000000");
    cluster.withUnappliedSpec(TestCluster.withReplicationFactor(TestCluster.spec(4), 3));

    assertThat(sentTo(steps(cluster))).isEmpty();
    assertThat(cluster.status().phaseReason()).contains("while demo-0-3 is away");
  }

  @Test
  void partlySetFactorIsCompletedWithoutRoom() {
    TestCluster cluster = tooFullForThreeReplicas();
    cluster.pod("demo-0-0").has(COPIES, "3");
    assertThat(sentTo(steps(cluster))).containsExactly("demo-0-1", "demo-0-2");
  }

  @Test
  void setsFactorOnNodesBeforeConfigMap() {
    TestCluster cluster = changing();
    List<WriteStep> steps = steps(cluster);
    assertThat(steps).hasOnlyElementsOfType(WriteStep.SendInfoCommands.class);
    assertThat(sentTo(steps)).containsExactly("demo-0-0", "demo-0-1", "demo-0-2");
    assertThat(applied(steps(reported(cluster))))
        .extracting(step -> step.target().kind())
        .contains(ObjectKind.CONFIG_MAP, ObjectKind.STATEFUL_SET);
  }

  /** Regression test: the second node stalled the first. */
  @Test
  void singleNodeGetsNewFactorBeforeScaleUp() {
    TestCluster cluster = TestCluster.stable(1).withUnappliedSpec(TestCluster.spec(2));
    assertThat(sentTo(steps(cluster))).containsExactly("demo-0-0");
    assertThat(cluster.replicasOf("demo-0")).isEqualTo(1);
    cluster.pod("demo-0-0").has(COPIES, "2");
    assertThat(applied(steps(cluster))).isNotEmpty();
    assertThat(cluster.replicasOf("demo-0")).isEqualTo(2);
  }

  @Test
  void waitsWhileFactorIsUnknown() {
    TestCluster cluster = changing();
    cluster.pod("demo-0-1").unreachable();
    assertThat(steps(cluster)).isEmpty();
    assertThat(cluster.status().phaseReason())
        .contains("demo-0-1 did not report its replication factor");
  }

  @Test
  void waitsForStartingPodButNotDeadPod() {
    TestCluster cluster = reported(changing());
    cluster.pod("demo-0-1").server(ServerContainerState.RUNNING);
    assertThat(applied(steps(cluster))).isEmpty();
    cluster.pod("demo-0-1").down("CrashLoopBackOff");
    assertThat(applied(steps(cluster))).isNotEmpty();
  }

  @Test
  void deletingReportedHangingPodUnblocksChange() {
    TestCluster cluster = changing();
    cluster.pod("demo-0-1").server(ServerContainerState.RUNNING);
    assertThat(steps(cluster)).isEmpty();
    assertThat(
            FullText.of(cluster.status().problem(Reason.REPLICATION_FACTOR_UNKNOWN).orElseThrow()))
        .contains("demo-0-1 is running but not ready", "kubectl delete pod demo-0-1")
        .doesNotContain("demo-0-0", "demo-0-2");
    cluster.without("demo-0-1");
    assertThat(sentTo(steps(cluster))).containsExactly("demo-0-0", "demo-0-2");
    assertThat(applied(steps(reported(cluster))))
        .extracting(step -> step.target().kind())
        .contains(ObjectKind.CONFIG_MAP);
  }

  @Test
  void unchangedFactorDoesNotBlockScaleUp() {
    TestCluster cluster = TestCluster.stable(3).withUnappliedSpec(TestCluster.spec(4));
    cluster.pod("demo-0-1").unreachable();
    cluster.pod("demo-0-2").server(ServerContainerState.RUNNING);
    assertThat(applied(steps(cluster))).isNotEmpty();
    assertThat(cluster.replicasOf("demo-0")).isEqualTo(4);
  }

  @Test
  void resetsFactorAfterContainerRestart() {
    assertThat(sentTo(steps(oneStartedAgain()))).containsExactly("demo-0-1");
  }

  /** Servers that started seconds ago with these factors have stalled the cluster. */
  private static TestCluster startedWith(TestCluster cluster, String factor, String... pods) {
    cluster.reporting("statistics/migrate_allowed", "false");
    for (String pod : pods) {
      shutOut(cluster, pod)
          .pod(pod)
          .joining()
          .has(COPIES, factor)
          .responses()
          .set("statistics/uptime", "3")
          .set("partition-generation", "-1");
    }
    return cluster;
  }

  private static TestCluster changed() {
    return reported(TestCluster.stable(3).withSpec(THREE_COPIES));
  }

  /** Returns the steps of the reconciles that record and then confirm a disruption. */
  private static List<WriteStep> confirmedSteps(TestCluster cluster) {
    List<WriteStep> all = new ArrayList<>(steps(cluster));
    all.addAll(steps(cluster.later(Duration.ofSeconds(6))));
    return all;
  }

  private static List<String> deleted(List<WriteStep> steps) {
    return steps.stream()
        .filter(WriteStep.Delete.class::isInstance)
        .map(step -> step.target().name())
        .toList();
  }

  private static List<AdminCommand> commands(List<WriteStep> steps) {
    return steps.stream()
        .filter(WriteStep.SendInfoCommands.class::isInstance)
        .flatMap(step -> ((WriteStep.SendInfoCommands) step).commands().stream())
        .toList();
  }

  @Test
  void serverWithOldFactorIsReplacedAtOnceAndIsNotSentTheFactor() {
    List<WriteStep> steps = confirmedSteps(startedWith(changed(), "2", "demo-0-1"));
    assertThat(deleted(steps)).containsExactly("demo-0-1");
    assertThat(sentTo(steps)).isEmpty();
  }

  @Test
  void serverWithTheSameFactorGetsTimeToJoin() {
    assertThat(deleted(confirmedSteps(startedWith(changed(), "3", "demo-0-1")))).isEmpty();
  }

  @Test
  void serverThatHasNotMetTheOthersIsNoOrphan() {
    TestCluster cluster = startedWith(changed(), "2", "demo-0-1");
    cluster.pod("demo-0-0").responses().set("statistics/migrate_allowed", "true");
    cluster.pod("demo-0-2").responses().set("statistics/migrate_allowed", "true");
    assertThat(deleted(confirmedSteps(cluster))).isEmpty();
  }

  @Test
  void configMapGetsTheFactorBeforeTheOrphanIsReplaced() {
    List<WriteStep> steps = steps(startedWith(reported(changing()), "2", "demo-0-1"));
    assertThat(applied(steps))
        .extracting(step -> step.target().kind())
        .contains(ObjectKind.CONFIG_MAP);
    assertThat(deleted(steps)).isEmpty();
  }

  @Test
  void withoutMembersOnlyAnOutdatedOrphanIsReplaced() {
    TestCluster cluster = startedWith(changed(), "2", "demo-0-1", "demo-0-2");
    startedWith(cluster, "3", "demo-0-0");
    assertThat(deleted(confirmedSteps(cluster))).containsExactly("demo-0-1");
  }

  @Test
  void serverThatLoadsItsRecordsDoesNotDelayTheReplacement() {
    TestCluster cluster = startedWith(changed(), "2", "demo-0-1");
    cluster.pod("demo-0-2").server(ServerContainerState.RUNNING).unreachable();
    assertThat(deleted(confirmedSteps(cluster))).containsExactly("demo-0-1");
  }

  /** The members still count the orphan for some seconds, and its successor has the same ID. */
  @Test
  void statusNamesNoOtherCauseAfterALateReplacement() {
    TestCluster cluster = startedWith(changed(), "2", "demo-0-1");
    cluster.pod("demo-0-2").server(ServerContainerState.UNKNOWN);
    steps(cluster);
    steps(cluster.later(Duration.ofMinutes(3)));
    cluster.pod("demo-0-2").server(ServerContainerState.READY);
    assertThat(deleted(confirmedSteps(cluster))).containsExactly("demo-0-1");

    cluster.without("demo-0-1").addPod("demo-0-1", 0, "0").down("ContainerCreating");
    cluster.pod("demo-0-2").responses().set("statistics/cluster_duplicate_nodes", "A2");
    steps(cluster);

    assertThat(cluster.status().problem(Reason.FOREIGN_NODE)).isEmpty();
    assertThat(cluster.status().problem(Reason.CLUSTER_NOT_FORMING).orElseThrow().message())
        .endsWith("because their replication factors differ");
  }

  @Test
  void orphanWithEphemeralStorageGetsTheFactorAndRejoins() {
    ClusterSpec spec =
        ClusterSpec.read(
            Clusters.specDocument(3)
                .overlaidBy(
                    Doc.of(
                        "{storage: {volumes: [{name: d,"
                            + " source: {emptyDir: {}}, aerospike: {path: /data}}]},"
                            + " aerospikeConfig: {namespaces: [{name: test, replication-factor: 2,"
                            + " storage-engine: {type: device, file: /data/test.dat, filesize: 4294967296}}]}}")));
    List<WriteStep> steps = steps(startedWith(TestCluster.stable(spec), "3", "demo-0-1"));
    assertThat(sentTo(steps)).startsWith("demo-0-1");
    assertThat(commands(steps)).hasSize(2).endsWith(AdminCommand.resetHeartbeat());
  }

  /** The user has reverted a change from 3 to 2, which the orphan had missed. */
  @Test
  void nodeRejoinsWhenTheMembersGetTheFactorOfTheOrphan() {
    List<WriteStep> steps = steps(startedWith(changing(), "3", "demo-0-1"));
    assertThat(commands(steps)).hasSize(3).endsWith(AdminCommand.resetHeartbeat());
  }

  @Test
  void waitsUntilTheFactorIsInEffectAndNamesTheCause() {
    TestCluster cluster = TestCluster.stable(THREE_COPIES, 3);
    cluster.reporting("namespace/test/effective_replication_factor", "2");
    steps(cluster);
    assertThat(cluster.status().phaseReason())
        .contains("still uses replication factor 2 instead of 3", "the operator is requesting");

    cluster.pod("demo-0-2").responses().set("statistics/migrate_partitions_remaining", "90");
    steps(cluster);
    assertThat(cluster.status().phaseReason()).contains("demo-0-2 is still migrating partitions");
  }

  @Test
  void factorIsInEffectWithFewerNodesThanReplicas() {
    TestCluster cluster = changed().without("demo-0-2").joined("ABC");
    cluster.reporting("namespace/test/ns_cluster_size", "2");
    assertThat(ReplicationFactorPolicy.awaitEffect(cluster.context()))
        .isInstanceOf(PolicyResult.InSync.class);
  }

  @Test
  void recreatesOrphanWithTheSameFactorAfterTwoMinutes() {
    TestCluster equal = shutOut(reported(TestCluster.stable(3).withSpec(THREE_COPIES)), "demo-0-1");
    assertThat(steps(equal))
        .as("awaiting confirmation")
        .noneMatch(WriteStep.Delete.class::isInstance);
    assertThat(steps(equal.later(Duration.ofSeconds(6))))
        .singleElement()
        .satisfies(step -> assertThat(step.target().name()).isEqualTo("demo-0-1"))
        .isInstanceOf(WriteStep.Delete.class);
  }

  @Test
  void noPolicyMayReplaceAnOrphanWhileAnotherNodeIsUnknown() {
    TestCluster cluster =
        shutOut(reported(TestCluster.stable(3).withSpec(THREE_COPIES)), "demo-0-1");
    DisruptionRequest repair = DisruptionRequest.repair("demo-0-1", RestartReason.CONFIG_CHANGED);
    assertThat(cluster.context().isSafe(repair)).isTrue();

    cluster.pod("demo-0-2").unreachable();
    assertThat(cluster.context().isSafe(repair)).isFalse();
  }

  @Test
  void keepsOrphanWhileFactorIsUnknown() {
    TestCluster cluster =
        shutOut(reported(TestCluster.stable(3).withSpec(THREE_COPIES)), "demo-0-1");
    cluster.pod("demo-0-2").unreachable();
    steps(cluster);
    assertThat(steps(cluster.later(Duration.ofSeconds(6))))
        .noneMatch(WriteStep.Delete.class::isInstance);
  }

  /** An unobserved member with a different factor would stall the cluster. */
  @Test
  void skipsReclusterWithUnqueriedMember() {
    TestCluster cluster = reported(TestCluster.stable(4).withSpec(THREE_COPIES));
    cluster.pod("demo-0-3").down("ContainerCreating");
    assertThat(steps(cluster))
        .filteredOn(WriteStep.SendInfoCommands.class::isInstance)
        .extracting(step -> ((WriteStep.SendInfoCommands) step).commands())
        .doesNotContain(List.<AdminCommand>of(new AdminCommand.Recluster()));
  }

  @Test
  void reclustersOnceAllNodesHaveNewFactor() {
    TestCluster cluster = reported(TestCluster.stable(3).withSpec(THREE_COPIES));
    assertThat(steps(cluster))
        .filteredOn(WriteStep.SendInfoCommands.class::isInstance)
        .extracting(step -> ((WriteStep.SendInfoCommands) step).commands())
        .contains(List.<AdminCommand>of(new AdminCommand.Recluster()));
    cluster
        .podNames()
        .forEach(
            pod ->
                cluster
                    .pod(pod)
                    .responses()
                    .set("namespace/test/effective_replication_factor", "3"));
    assertThat(steps(cluster.later(Duration.ofSeconds(6))))
        .noneMatch(WriteStep.SendInfoCommands.class::isInstance);
  }

  @Test
  void checksTheRoomWithoutAConfigMap() {
    TestCluster cluster =
        changing().withoutObject(new ObjectRef(ObjectKind.CONFIG_MAP, "demo-0-config"));
    cluster
        .podNames()
        .forEach(
            pod ->
                cluster
                    .pod(pod)
                    .responses()
                    .set("namespace/test/data_total_bytes", "1000")
                    .set("namespace/test/data_used_bytes", "600"));

    assertThat(new ReplicationFactorPolicy().evaluate(cluster.context()))
        .isInstanceOfSatisfying(
            PolicyResult.Wait.class,
            wait -> assertThat(wait.reason().reason().text()).isEqualTo("InsufficientCapacity"));
  }
}
