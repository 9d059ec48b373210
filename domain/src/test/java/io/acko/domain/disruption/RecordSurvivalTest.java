package io.acko.domain.disruption;

import static io.acko.domain.disruption.PersistentClusters.edited;
import static io.acko.domain.disruption.PersistentClusters.loseVolume;
import static io.acko.domain.disruption.PersistentClusters.lossOnStop;
import static io.acko.domain.disruption.PersistentClusters.migrating;
import static io.acko.domain.disruption.PersistentClusters.pods;
import static io.acko.domain.disruption.PersistentClusters.pvc;
import static io.acko.domain.disruption.PersistentClusters.records;
import static io.acko.domain.disruption.PersistentClusters.recovered;
import static io.acko.domain.disruption.PersistentClusters.replaceWithEmptyPod;
import static io.acko.domain.disruption.PersistentClusters.spec;
import static io.acko.domain.disruption.PersistentClusters.stable;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.policy.ScaleDowns;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests whether the records of a pod survive a change of its PVC or of its data files. */
class RecordSurvivalTest {
  private static final String POD = "demo-0-0";

  @ParameterizedTest
  @CsvSource({"test.dat,true", "other.dat,false", "new.dat,false"})
  void replacedPodFindsItsRecordsOnlyInTheAppliedFile(String running, Boolean finds) {
    TestCluster cluster = restartedWith(withFile(running)).withUnappliedSpec(withFile("new.dat"));

    assertThat(findsOldFiles(cluster)).isEqualTo(Optional.ofNullable(finds));
  }

  @ParameterizedTest
  @CsvSource({"test.dat,true", "new.dat,"})
  void unrecordedFilesAreInDoubtOnlyIfTheSpecChangesThem(String desired, Boolean finds) {
    TestCluster cluster = stable(3, 2);
    cluster.addPod(POD, 0, "A1").marked("unrecorded", "run-1");
    recovered(cluster, "A1");

    cluster.withUnappliedSpec(withFile(desired));

    assertThat(findsOldFiles(cluster)).isEqualTo(Optional.ofNullable(finds));
  }

  @Test
  void filesAreUnknownIfThePodMayCopyTheNewConfiguration() {
    TestCluster cluster = stable(3, 2).withUnappliedSpec(withFile("new.dat"));
    String hash = cluster.observed().pod(POD).orElseThrow().runningHash();

    cluster.pod(POD).server(ServerContainerState.ABSENT);
    assertThat(findsOldFiles(cluster)).as("before its server starts").isEmpty();

    cluster.pod(POD).server(ServerContainerState.READY).marked(hash, "run-1");
    assertThat(findsOldFiles(cluster)).as("after a dynamic change").contains(true);

    cluster.pod(POD).marked(ConfigHash.of(hash, "copied after a reboot"), "run-1");
    assertThat(findsOldFiles(cluster)).as("with another file").isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"test.dat,false", "other.dat,true"})
  void revertLosesTheRecordsOfAPodThatAlreadyUsesAnotherFile(String running, boolean loses) {
    TestCluster cluster = restartedWith(withFile(running)).withUnappliedSpec(spec(3, 2));

    assertThat(lossOnStop(cluster).stream())
        .hasSize(loses ? 1 : 0)
        .allMatch(cause -> cause.startsWith("the namespace "));
  }

  @Test
  void podWithAnUnrecordedConfigurationMayLoseItsRecords() {
    TestCluster cluster = stable(3, 2);

    cluster.pod(POD).marked("unrecorded", "run-1");

    assertThat(lossOnStop(cluster).orElseThrow()).endsWith("its data files are unknown");
  }

  @ParameterizedTest
  @CsvSource({"pvc-uid-data-demo-0-0,0 2", "pvc-other,2"})
  void recreatedPvcHasTheRecordsOnlyOnItsFormerVolume(String volume, String intact) {
    TestCluster cluster = stable(3, 2);
    pods("0 1").forEach(pod -> replaceWithEmptyPod(cluster, pod));

    cluster.withObject(patched(pvc(cluster, POD), "{spec: {volumeName: %s}}".formatted(volume)));

    assertThat(records(cluster).intact()).isEqualTo(pods(intact));
  }

  @Test
  void lostVolumeCountsEvenIfNoNamespaceIsProtected() {
    TestCluster cluster = stable(3, 1);

    loseVolume(cluster.without(POD), POD);

    assertThat(records(cluster).intact()).isEqualTo(pods("1 2"));
  }

  @ParameterizedTest
  @CsvSource({"1,true", "3,false"})
  void higherFactorOfTheSpecProtectsOnlyASingleNodeAtOnce(int size, boolean protects) {
    TestCluster cluster = stable(size, 1).withUnappliedSpec(spec(3, 2));

    assertThat(records(cluster).isProtected()).isEqualTo(protects);
  }

  @Test
  void podThatTheHistoryDoesNotKnowYetMayHoldACopy() {
    assertThat(records(stable(3, 2), "test").couldHoldAllCopies(pods("0 3"))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"ENDED,true", "RUNNING,false", "UNKNOWN,false"})
  void serverHasStoppedOnlyIfItIsKnownToBeDown(ServerContainerState state, boolean stopped) {
    TestCluster cluster = stable(3, 2);

    cluster.pod(POD).server(state);

    assertThat(records(cluster).fate(POD).hasStopped()).isEqualTo(stopped);
  }

  @Test
  void podOfADeletedStatefulSetMayStillRun() {
    TestCluster cluster = stable(3, 2).without(POD);

    cluster.withoutObject(cluster.observed().names().statefulSet(0));

    assertThat(records(cluster).fate(POD).hasStopped()).isFalse();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "of a holder,2,-PT2H,false,true",
    "of an unfinished scale-up,3,PT1M,false,true",
    "of an earlier scale-down,3,-PT2H,false,false",
    "being deleted,3,PT1M,true,false",
    "beyond the size,4,PT1M,false,false"
  })
  void pvcWithoutAPodMayBeCurrent(
      String kind, int ordinal, Duration created, boolean terminating, boolean current) {
    String pod = "demo-0-" + ordinal;
    TestCluster cluster = stable(3, 2).withUnappliedSpec(spec(4, 2)).without(pod);
    ObservedObject set = cluster.safety().topology().statefulSets().getFirst().object();
    ObservedObject claim =
        patched(
            PvcFixtures.of(set, pod).getFirst(),
            "{metadata: {creationTimestamp: \"%s\"}}".formatted(cluster.now().plus(created)));

    cluster.withObject(terminating ? PvcFixtures.terminating(claim) : claim);

    assertThat(cluster.safety().mayBeCurrent(cluster.context().pvcs().all().getLast()))
        .as(kind)
        .isEqualTo(current);
  }

  @ParameterizedTest
  @CsvSource({"2,2,false", "2,1 2,true", "1,2,true"})
  void disksEmptiedDuringAHibernationAreReportedIfTheyHadAllCopies(
      int replicas, String emptied, boolean reported) {
    TestCluster cluster = resuming(replicas);
    pods(emptied).forEach(pod -> cluster.pod(pod).reportMissingData());
    cluster.reconcile();
    assertThat(cluster.observed().configMapEntry(0, StartupFiles.MIN_CLUSTER_SIZE)).contains("3");
    assertThat(cluster.observed().configMapEntry(0, StartupFiles.MEMBERS_HAVE_DATA))
        .as("the start script checks the files")
        .isPresent();
    assertThat(cluster.observed().configMapEntry(0, StartupFiles.REQUIRED_MEMBERS))
        .as("the start script does not wait")
        .isEmpty();

    cluster.podNames().forEach(pod -> cluster.pod(pod).server(ServerContainerState.READY));
    migrating(cluster, "A1");
    assertThat(cluster.operatorState().hibernation()).isPresent();

    recovered(cluster, "A1");
    cluster.later(Duration.ofMinutes(2)).reconcile();
    assertThat(cluster.operatorState().hibernation()).isEmpty();
    assertThat(cluster.status().problem(Reason.RECORDS_MAY_BE_LOST).isPresent())
        .isEqualTo(reported);
  }

  /** Returns a cluster whose servers are starting after a hibernation. */
  private static TestCluster resuming(int replicas) {
    TestCluster cluster = stable(3, replicas);
    cluster.withSpec(edited(cluster.spec(), "{lifecycle: {hibernated: true}}"));
    ScaleDowns.next(cluster, Duration.ofMinutes(2));
    cluster.podNames().forEach(cluster::without);
    cluster.replicas("demo-0", 0).reconcile();
    cluster.withUnappliedSpec(spec(3, replicas)).reconcile();
    pods("0 1 2").forEach(pod -> cluster.addPod(pod, 0, "A1").server(ServerContainerState.RUNNING));
    return cluster;
  }

  /** Returns a cluster in which only the first pod runs this spec. */
  private static TestCluster restartedWith(ClusterSpec spec) {
    TestCluster cluster = stable(3, 2).withUnappliedSpec(spec);
    cluster.reconcile();
    cluster.addPod(POD, 0, "A1").mounts(new ObservedPod.Mount("/opt/aerospike/data", "data", ""));
    return cluster;
  }

  /** Returns a spec that differs from the applied one even if it has the same data file. */
  private static ClusterSpec withFile(String file) {
    String json = JsonPrinter.print(TestCluster.changed(spec(3, 2)).document());
    return ClusterSpec.read(Doc.of(json.replace("test.dat", file)));
  }

  private static ObservedObject patched(ObservedObject claim, String patch) {
    return PvcFixtures.withBody(claim, claim.body().overlaidBy(Doc.of(patch)));
  }

  /** In doubt, a stopped pod counts both as intact and as emptied. */
  private static Optional<Boolean> findsOldFiles(TestCluster cluster) {
    cluster.pod(POD).restartContainer();
    boolean isIntact = records(cluster).intact().contains(POD);
    boolean isEmptied = records(cluster).mayBeLost().contains(POD);
    return isIntact == isEmptied ? Optional.empty() : Optional.of(isIntact);
  }
}
