package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.FullText;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.SafetyResult;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.json.JsonParser;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Reason;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SmallClusterTest {
  private static final String POD = "demo-0-0";
  private static final DisruptionRequest RESTART =
      DisruptionRequest.restart(List.of(POD), RestartReason.CONFIG_CHANGED);

  private static TestCluster running(ClusterSpec spec) {
    TestCluster cluster = TestCluster.stable(spec).withPvcs();
    return cluster.status(cluster.status().withAppliedSpec(spec.document()));
  }

  private static ClusterSpec onPvc(int size, int replicas) {
    return TestCluster.withReplicationFactor(Clusters.persistent(size), replicas);
  }

  private static ClusterSpec edited(ClusterSpec spec, String from, String to) {
    String text = JsonPrinter.print(spec.document());
    assertThat(text).contains(from);
    return ClusterSpec.read(JsonParser.parse(text.replace(from, to)).orElseThrow().asMap());
  }

  private static String blockers(TestCluster cluster, DisruptionRequest request) {
    return DisruptionGuard.check(cluster.safety(), request)
            instanceof SafetyResult.Unsafe(var failed)
        ? failed.stream().map(one -> FullText.of(one.obstacle())).collect(Collectors.joining("; "))
        : "";
  }

  private static Optional<String> risk(TestCluster cluster) {
    cluster.reconcile();
    return cluster.status().trueCondition(ConditionType.DATA_AT_RISK).map(Condition::reason);
  }

  @Test
  void singleNodeOnPvcRestartsWithoutTheAnnotation() {
    TestCluster cluster = running(onPvc(1, 1)).withSpec(TestCluster.changed(onPvc(1, 1)));

    assertThat(blockers(cluster, RESTART)).isEmpty();
  }

  @Test
  void restartWithOneReplicaOnSeveralNodesNeedsConsent() {
    TestCluster cluster = running(onPvc(2, 1)).withSpec(TestCluster.changed(onPvc(2, 1)));
    for (String pod : cluster.podNames()) {
      cluster
          .pod(pod)
          .responses()
          .set("namespace/test/effective_replication_factor", "1")
          .set("namespace/test/replication-factor", "1");
    }

    assertThat(blockers(cluster, RESTART)).contains("an update of a record", "kubectl annotate");
    assertThat(blockers(cluster.allowDataLoss("test"), RESTART)).isEmpty();
  }

  @Test
  void unreadySingleNodeOnPvcIsReplacedWithoutTheAnnotation() {
    TestCluster cluster = running(onPvc(1, 1)).withSpec(TestCluster.changed(onPvc(1, 1)));
    cluster.pod(POD).server(ServerContainerState.RUNNING).unreachable();

    assertThat(blockers(cluster, DisruptionRequest.repair(POD, RestartReason.CONFIG_CHANGED)))
        .isEmpty();
  }

  @Test
  void singleNodeWaitsIfTheNewPodWouldNotFindItsData() {
    ClusterSpec spec = onPvc(1, 1);
    ClusterSpec erasing = edited(spec, "\"filesize\"", "\"cold-start-empty\":true,\"filesize\"");
    for (ClusterSpec next : List.of(erasing, edited(spec, "test.dat", "other.dat"))) {
      assertThat(blockers(running(spec).withSpec(next), RESTART))
          .contains("lost because", "kubectl annotate");
    }
  }

  @Test
  void singleNodeIsJudgedByTheFilesOfASupersededConfiguration() {
    ClusterSpec applied = onPvc(1, 1);
    ClusterSpec moved = edited(applied, "test.dat", "other.dat");
    TestCluster cluster = running(moved);
    cluster.pod(POD).mounts(new ObservedPod.Mount("/opt/aerospike/data", "data", ""));
    cluster.reconcile();
    cluster.status(cluster.status().withAppliedSpec(applied.document()));

    cluster.withUnappliedSpec(applied).reconcile();

    assertThat(blockers(cluster, RESTART)).contains("no longer uses /other.dat");
  }

  @Test
  void singleNodeWaitsIfItsDataFilesAreUnknownAfterLostStatus() {
    TestCluster cluster =
        TestCluster.stable(onPvc(1, 1)).withSpec(edited(onPvc(1, 1), "test.dat", "other.dat"));

    assertThat(blockers(cluster, RESTART)).contains("data files are unknown");
  }

  @Test
  void scaleDownWithOneReplicaWaitsEvenOnPvcs() {
    TestCluster cluster = running(onPvc(2, 1)).withSpec(onPvc(1, 1));
    for (String pod : cluster.podNames()) {
      cluster.pod(pod).responses().set("namespace/test/effective_replication_factor", "1");
    }

    assertThat(blockers(cluster, DisruptionRequest.scaleDown("demo-0", 2, "demo-0-1")))
        .contains("the pod is removed");
  }

  @Test
  void annotationCoversOneChangeAndNotItsRepetition() {
    ClusterSpec first = TestCluster.spec(1);
    TestCluster cluster = running(first).withSpec(TestCluster.changed(first));
    String command = blockers(cluster, RESTART);
    cluster.acceptOffer(command);
    assertThat(blockers(cluster, RESTART)).isEmpty();

    TestCluster completed = cluster.copy();
    completed.status(completed.status().withAppliedSpec(completed.spec().document()));
    assertThat(blockers(completed, RESTART)).contains("lacks the ID of this change");

    cluster.withSpec(first).withSpec(TestCluster.changed(first));
    assertThat(blockers(cluster, RESTART)).contains("lacks the ID of this change");
  }

  @Test
  void annotationForARepairExpiresWhenTheClusterIsReadyAgain() {
    TestCluster cluster = running(TestCluster.spec(1));
    cluster.pod(POD).server(ServerContainerState.RUNNING);
    cluster.reconcile();
    cluster.allowDataLoss("test").later(Duration.ofSeconds(10)).reconcile();
    assertThat(DataLossOverride.of(cluster.observed().resource()).covers("test", Loss.RECORDS))
        .isTrue();

    cluster.pod(POD).server(ServerContainerState.READY);
    cluster.later(Duration.ofSeconds(10)).reconcile();

    assertThat(cluster.status().trueCondition(ConditionType.READY)).isPresent();
    assertThat(blockers(cluster, RESTART)).contains("lacks the ID of this change");
  }

  @Test
  void namespaceInMemoryIsProtectedBeforeItsRolloutHasCompleted() {
    TestCluster cluster = TestCluster.stable(TestCluster.spec(1));
    ClusterSpec before = edited(onPvc(1, 1), "\"test\"", "\"other\"");
    cluster.status(cluster.status().withAppliedSpec(before.document()));

    assertThat(blockers(cluster, RESTART)).contains("is not stored on a PVC");
  }

  @Test
  void annotationWithoutChangeIdAllowsNothing() {
    for (String value : List.of("true", "test", "test@")) {
      TestCluster cluster =
          running(TestCluster.spec(1)).annotate(DataLossOverride.ANNOTATION, value);

      assertThat(blockers(cluster, RESTART))
          .contains("lacks the ID of this change", "kubectl annotate --overwrite");
    }
  }

  @Test
  void restartOfOneOfTwoNodesClaimsNoLoss() {
    TestCluster cluster = running(TestCluster.spec(2)).without("demo-0-1").joined("5EEE");
    cluster.pod(POD).responses().set("namespace/test/effective_replication_factor", "1");

    assertThat(risk(cluster)).contains("NodesLost");
  }

  @Test
  void stoppedNodesLoseRecordsOnlyWithoutTheirPvcs() {
    TestCluster cluster = running(onPvc(2, 2)).without(POD).without("demo-0-1");
    assertThat(risk(cluster.copy())).contains("RecordsUnavailable");

    ClusterPvcs.of(cluster.observed())
        .all()
        .forEach(pvc -> cluster.withoutObject(pvc.object().ref()));
    assertThat(risk(cluster)).contains("RecordsMayBeLost");
  }

  @Test
  void changeOfTheDataFileLosesRecordsOnlyOnPodsThatStartWithIt() {
    TestCluster cluster =
        running(onPvc(3, 2)).withSpec(edited(onPvc(3, 2), "test.dat", "other.dat"));
    cluster.reconcile();
    assertThat(cluster.observed().resource().isSpecAccepted()).isTrue();
    TestCluster stopped = cluster.copy().without(POD).without("demo-0-1");
    assertThat(risk(stopped.copy())).contains("RecordsUnavailable");
    assertThat(risk(withoutEarlierConfigurations(stopped))).contains("RecordsMayBeLost");

    cluster.pod(POD).restartContainer();
    cluster.pod("demo-0-1").restartContainer();
    cluster.joined("5EEE").reconcile();

    assertThat(cluster.status().problem(Reason.RECORDS_MAY_BE_LOST)).isEmpty();
  }

  @Test
  void podMayHaveCopiedTheNewDataFileAfterAReboot() {
    TestCluster cluster =
        running(onPvc(2, 2)).withSpec(edited(onPvc(2, 2), "test.dat", "other.dat"));
    cluster.reconcile();
    String hash =
        ConfigHash.of(cluster.observed().pod(POD).orElseThrow().runningHash(), "the new file");

    cluster.podNames().forEach(pod -> cluster.pod(pod).marked(hash, "earlier").restartContainer());

    assertThat(risk(withoutEarlierConfigurations(cluster).joined("5EEE")))
        .contains("RecordsMayBeLost");
  }

  /** Nothing then makes a starting pod keep its old data file. */
  private static TestCluster withoutEarlierConfigurations(TestCluster cluster) {
    return cluster.withoutObject(new ObjectRef(ObjectKind.CONFIG_MAP, "demo-0-config"));
  }

  @Test
  void reportOfALossEndsWhenTheNewPvcGetsTheRetainedVolume() {
    TestCluster cluster = running(onPvc(1, 1)).without(POD);
    ObservedObject old = ClusterPvcs.of(cluster.observed()).all().getFirst().object();
    assertThat(risk(cluster.withoutObject(old.ref()))).contains("RecordsMayBeLost");

    assertThat(risk(cluster.withObject(recreated(old, "local-pv")))).contains("RecordsMayBeLost");
    assertThat(risk(cluster.withObject(recreated(old, "pvc-" + old.uid().text()))))
        .contains("RecordsUnavailable");
  }

  private static ObservedObject recreated(ObservedObject pvc, String volume) {
    return new ObservedObject(
        pvc.ref(),
        new Uid("recreated"),
        pvc.version(),
        pvc.owner(),
        false,
        pvc.body().with("spec", pvc.body().map("spec").with("volumeName", JsonValue.of(volume))));
  }

  @Test
  void lossBetweenTwoReconcilesIsReportedForADay() {
    TestCluster cluster = running(TestCluster.spec(2));
    cluster.podNames().forEach(pod -> cluster.pod(pod).restartContainer());
    cluster.joined("5EEE");

    assertThat(risk(cluster)).contains("RecordsMayBeLost");
    assertThat(risk(cluster.later(Duration.ofHours(23)))).contains("RecordsMayBeLost");
    assertThat(risk(cluster.later(Duration.ofHours(1)))).isEmpty();
  }

  @Test
  void recentWritesAreReportedOnlyIfAllReplicasWereKilled() {
    TestCluster cluster = running(onPvc(3, 2));
    cluster.pod(POD).restartContainer();
    assertThat(risk(cluster.copy().joined("5EEE"))).isEmpty();

    cluster.pod("demo-0-1").restartContainer();

    cluster.joined("5EEE").reporting("service/min-cluster-size", "2");
    assertThat(risk(cluster)).contains("RecentWritesMayBeLost");
  }
}
