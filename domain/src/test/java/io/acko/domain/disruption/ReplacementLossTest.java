package io.acko.domain.disruption;

import static io.acko.domain.disruption.PersistentClusters.MIGRATIONS;
import static io.acko.domain.disruption.PersistentClusters.edited;
import static io.acko.domain.disruption.PersistentClusters.lossOnStop;
import static io.acko.domain.disruption.PersistentClusters.migrating;
import static io.acko.domain.disruption.PersistentClusters.pods;
import static io.acko.domain.disruption.PersistentClusters.pvc;
import static io.acko.domain.disruption.PersistentClusters.records;
import static io.acko.domain.disruption.PersistentClusters.spec;
import static io.acko.domain.disruption.PersistentClusters.stable;
import static io.acko.domain.disruption.PersistentClusters.withSingleCopies;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.FullText;
import io.acko.domain.PvcFixtures;
import io.acko.domain.Statuses;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.ReplacementLoss;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a broken pod is kept, because its successor would not read its data files. */
class ReplacementLossTest {
  private static final String POD = "demo-0-0";
  private static final String FIRST = "demo-0-2";
  private static final ClusterSpec OLD = spec(3, 2);
  private static final ClusterSpec RENAMED = replacing(OLD, "test.dat", "new.dat");

  @Test
  void crashingPodKeepsItsOldFileWhileTheFirstPodIsFilled() {
    TestCluster cluster = crash(filling(RENAMED), POD);

    assertThat(deleted(cluster)).isEmpty();
    assertThat(cluster.status().problem(Reason.RECORDS_ON_BROKEN_POD).orElseThrow().message())
        .contains(
            "no longer uses /test.dat on volume data", "revert the edit of the storage-engine");
  }

  @Test
  void advisedRevertLetsACorrectionReplaceThePod() {
    TestCluster cluster = crash(filling(RENAMED), POD);
    deleted(cluster);

    cluster.withUnappliedSpec(TestCluster.changed(OLD));

    assertThat(deleted(cluster)).containsExactly(POD);
  }

  @Test
  void podThatMustKeepItsFileDoesNotHoldUpAnotherRepair() {
    TestCluster cluster = crash(crash(filling(RENAMED), POD), FIRST);

    cluster.withUnappliedSpec(TestCluster.changed(OLD));

    assertThat(deleted(cluster)).containsExactly(POD);
    assertThat(loss(cluster, FIRST).orElseThrow()).contains("no longer uses /new.dat");
  }

  @Test
  void offeredConsentReplacesThePod() {
    TestCluster cluster = crash(filling(RENAMED), POD);
    String message = loss(cluster, POD).orElseThrow();
    assertThat(loss(cluster.allowDataLoss("test"), POD)).isPresent();

    assertThat(deleted(cluster.acceptOffer(message))).containsExactly(POD);
  }

  @Test
  void podIsReplacedAtOnceIfTheOthersHaveCurrentCopies() {
    TestCluster cluster = crash(stable(3, 2), POD).withSpec(RENAMED).reporting(MIGRATIONS, "7");

    assertThat(deleted(cluster)).containsExactly(POD);
  }

  @Test
  void podThatAlreadyHasTheNewFileKeepsIt() {
    TestCluster cluster = crash(crash(filling(RENAMED), POD), FIRST);

    cluster.withSpec(TestCluster.changed(RENAMED));

    assertThat(loss(cluster, FIRST)).isEmpty();
  }

  @Test
  void revertReplacesAPodThatHasNeverJoinedWithTheNewFile() {
    TestCluster cluster = stable(3, 2).withSpec(RENAMED);
    cluster.addPod(FIRST, 0, "A1");
    crash(crash(cluster, FIRST), POD).withSpec(OLD);

    assertThat(loss(cluster, FIRST)).isEmpty();
  }

  @Test
  void revertKeepsARecreatedPodWhosePredecessorHadTheNewFile() {
    TestCluster cluster = filled(RENAMED);
    recreate(cluster, FIRST);

    crash(crash(cluster, FIRST), POD).withSpec(OLD);

    assertThat(loss(cluster, FIRST).orElseThrow()).contains("no longer uses /new.dat");
  }

  @Test
  void podThatReturnsToItsOldFileAfterARevertLacksItsRecords() {
    TestCluster cluster = filled(RENAMED).withSpec(OLD).withHistoryUpdated();

    recreate(cluster, FIRST);

    assertThat(records(cluster).intact()).isEqualTo(pods("0 1"));
    migrating(cluster, "A3");
    assertThat(withSingleCopies(records(cluster))).isEqualTo(pods("0 1"));
    assertThat(records(cluster).intact()).isEqualTo(pods("0 1 2"));
  }

  @Test
  void podThatStartsWithTheNewFileDuringARevertLacksItsRecords() {
    TestCluster cluster = stable(3, 2).withSpec(RENAMED);
    recreate(cluster, FIRST);

    cluster.withUnappliedSpec(OLD);

    assertThat(records(cluster).intact()).isEqualTo(pods("0 1"));
  }

  @Test
  void podThatIsRecreatedOnTheNewFileKeepsItsRecords() {
    TestCluster cluster = filled(RENAMED);

    recreate(cluster, FIRST);

    assertThat(records(cluster).intact()).isEqualTo(pods("0 1 2"));
    assertThat(records(cluster).mayBeLost()).isEmpty();
  }

  @Test
  void lossOfTheStatusDoesNotReplaceThePodWithTheOnlyCopy() {
    TestCluster cluster = crash(filling(RENAMED), POD);
    deleted(cluster);

    cluster.status(ClusterStatus.NONE).withHistoryUpdated();

    assertThat(loss(cluster, POD)).isPresent();
  }

  @Test
  void lossOfTheStatusDoesNotMakeAClusterLookNewWhileOnlyAnEmptyServerRuns() {
    TestCluster cluster = crash(crash(filling(RENAMED), POD), "demo-0-1");
    cluster.reporting("namespace/test/objects", "0");
    cluster.reporting("namespace/test/master_objects", "0");
    deleted(cluster);

    cluster.status(ClusterStatus.NONE).withHistoryUpdated();

    assertThat(loss(cluster, POD)).isPresent();
    assertThat(deleted(cluster)).doesNotContain(POD);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /data/test.dat  | /data/sub/test.dat                 | no longer uses
          4294967296      | 2147483648                         | gets a smaller filesize
          "filesize"      | "cold-start-empty":true,"filesize" | gets cold-start-empty
          "name":"data"   | "name":"other"                     | no longer uses
          "name":"test"   | "name":"other"                     | revert the edit of spec.aerospikeConfig.namespaces
          """)
  void everyEditThatDropsTheFileKeepsThePod(String before, String after, String cause) {
    TestCluster cluster = twoDown(OLD).withUnappliedSpec(replacing(OLD, before, after));

    assertThat(loss(cluster, POD).orElseThrow()).contains(cause, "revert the edit");
  }

  @ParameterizedTest
  @ValueSource(strings = {"emptyDir: {}", "hostPath: {path: /mnt}"})
  void fileOutsideAPvcKeepsThePodWithoutAnyEdit(String source) {
    String storage =
        "{storage: {volumes: [{name: data, source: {%s}, aerospike: {path: /opt/aerospike/data}}]}}";
    TestCluster cluster = twoDown(edited(OLD, storage.formatted(source)));

    assertThat(loss(cluster, POD).orElseThrow())
        .contains("not stored on a PVC")
        .doesNotContain("revert");
  }

  @Test
  void pvcThatIsBeingDeletedKeepsThePod() {
    TestCluster cluster = twoDown(OLD);
    assertThat(loss(cluster, POD)).isEmpty();

    cluster.withObject(PvcFixtures.terminating(pvc(cluster, POD)));

    assertThat(loss(cluster, POD).orElseThrow())
        .contains("is being deleted")
        .doesNotContain("revert");
  }

  @Test
  void recordsThatTheCrashHasLostKeepNoPod() {
    assertThat(loss(twoDown(Clusters.spec(3)).withSpec(OLD), POD)).isEmpty();
    ClusterSpec startsEmpty =
        replacing(OLD, "\"filesize\"", "\"cold-start-empty\":true,\"filesize\"");
    assertThat(loss(twoDown(startsEmpty), POD)).isEmpty();
  }

  @Test
  void repairDeletesNoLocalPvc() {
    ClusterSpec local =
        edited(OLD, "{storage: {deleteLocalStorageOnRestart: true, localStorageClasses: [local]}}");
    TestCluster cluster = twoDown(local);

    assertThat(lossOnStop(cluster)).isPresent();
    assertThat(loss(cluster, POD)).isEmpty();
  }

  @Test
  void podWithUnknownFilesIsKept() {
    TestCluster cluster = twoDown(OLD);
    cluster.pod(POD).marked("unrecorded", "run-1");

    assertThat(loss(cluster, POD).orElseThrow()).contains("not recorded");
    assertThat(lossOnStop(cluster).orElseThrow()).contains("not recorded");
  }

  @Test
  void revertOfAnotherVolumeAtTheSamePathKeepsThePod() {
    TestCluster cluster = filling(replacing(OLD, "\"path\":", "\"subPath\":\"new\",\"path\":"));
    cluster.pod(FIRST).mounts(new ObservedPod.Mount("/opt/aerospike/data", "data", "new"));

    crash(crash(cluster, FIRST), POD).withSpec(TestCluster.changed(OLD));
    assertThat(loss(cluster, POD)).isEmpty();

    assertThat(loss(cluster.withSpec(OLD), FIRST)).isPresent();
  }

  @Test
  void holderThatDoesNotRespondHasNoCopy() {
    TestCluster cluster = stable(3, 2).withSpec(RENAMED);
    cluster.pod(POD).down("CrashLoopBackOff");
    cluster.pod(FIRST).timingOut();

    assertThat(loss(cluster, POD).orElseThrow()).contains("test:demo-0-0,test:demo-0-2@");
  }

  @ParameterizedTest
  @CsvSource({"demo-0-0,false", "demo-0-1,true"})
  void nodeThatRanOutOfBlocksHasNoCurrentCopy(String full, boolean isKept) {
    TestCluster cluster = crash(stable(3, 2), POD).withSpec(RENAMED);
    var listed = Map.of("test", List.of(cluster.observed().pod(full).orElseThrow().uid()));
    cluster.operatorState(
        cluster
            .operatorState()
            .withDisruption(state -> state.withOutOfBlocks(new TreeMap<>(listed))));

    assertThat(loss(cluster, POD).isPresent()).isEqualTo(isKept);
  }

  @Test
  void consentToRenameTheOnlyReplicaAlsoCoversABrokenPod() {
    TestCluster cluster = crash(stable(3, 1), POD);
    cluster.withUnappliedSpec(replacing(cluster.spec(), "test.dat", "new.dat"));
    assertThat(loss(cluster, POD)).isPresent();

    assertThat(loss(cluster.allowDataLoss("test"), POD)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"false,WARNING", "true,CRITICAL"})
  void deletedPvcIsCriticalOnceAnotherHolderHasLeft(boolean hasLeft, Problem.Severity severity) {
    TestCluster cluster = hasLeft ? crash(stable(3, 2), FIRST) : stable(3, 2);
    cluster.pod(POD).on("a");

    cluster.withObject(PvcFixtures.terminating(pvc(cluster, POD))).reconcile();

    assertThat(cluster.status().problem(Reason.PVC_DELETED).map(Problem::severity))
        .contains(severity);
  }

  /** Returns a cluster whose first restarted pod has joined with the new spec, and is empty. */
  private static TestCluster filling(ClusterSpec next) {
    TestCluster cluster = stable(3, 2).withSpec(next);
    cluster.addPod(FIRST, 0, "A1");
    ObservedPod.Mount data = new ObservedPod.Mount("/opt/aerospike/data", "data", "");
    cluster.podNames().forEach(pod -> cluster.pod(pod).mounts(data));
    migrating(cluster, "A1");
    return cluster;
  }

  /** Returns a cluster that is stable again after the restart of its first pod. */
  private static TestCluster filled(ClusterSpec next) {
    TestCluster cluster = filling(next).joined("A1").withHistoryUpdated();
    assertThat(withSingleCopies(records(cluster))).isEmpty();
    return cluster;
  }

  private static void recreate(TestCluster cluster, String pod) {
    cluster.addPod(pod, 0, "A1").mounts(new ObservedPod.Mount("/opt/aerospike/data", "data", ""));
  }

  private static TestCluster twoDown(ClusterSpec spec) {
    TestCluster cluster = TestCluster.stable(spec).withPvcs();
    cluster.status(Statuses.applied(cluster.status(), spec.document()));
    return crash(crash(cluster, POD), FIRST);
  }

  private static TestCluster crash(TestCluster cluster, String pod) {
    cluster.pod(pod).down("CrashLoopBackOff");
    return cluster.joined("A2").reporting(MIGRATIONS, "7").withHistoryUpdated();
  }

  private static ClusterSpec replacing(ClusterSpec spec, String before, String after) {
    String text = JsonPrinter.print(spec.document());
    assertThat(text).contains(before);
    return ClusterSpec.read(Doc.of(text.replace(before, after).replace("\":", "\": ")));
  }

  private static Optional<String> loss(TestCluster cluster, String pod) {
    return ReplacementLoss.of(cluster.safety(), pod).map(FullText::of);
  }

  /** Returns the pods that the operator deletes first, within some reconciles. */
  private static List<String> deleted(TestCluster cluster) {
    for (int i = 0; i < 5; i++) {
      List<String> pods =
          cluster.later(Duration.ofSeconds(10)).reconcile().plan().steps().stream()
              .filter(
                  step -> step instanceof WriteStep.Delete || step instanceof WriteStep.RestartPod)
              .map(step -> step.target().name())
              .filter(cluster.podNames()::contains)
              .toList();
      if (!pods.isEmpty()) {
        return pods;
      }
    }
    return List.of();
  }
}
