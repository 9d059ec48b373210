package io.acko.domain.disruption;

import static io.acko.domain.disruption.PersistentClusters.edited;
import static io.acko.domain.disruption.PersistentClusters.loseVolume;
import static io.acko.domain.disruption.PersistentClusters.pods;
import static io.acko.domain.disruption.PersistentClusters.pvc;
import static io.acko.domain.disruption.PersistentClusters.recovered;
import static io.acko.domain.disruption.PersistentClusters.replaceWithEmptyPod;
import static io.acko.domain.disruption.PersistentClusters.spec;
import static io.acko.domain.disruption.PersistentClusters.stable;
import static io.acko.domain.disruption.PersistentClusters.withoutCluster;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.RequiredMembers;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.PossibleDataLoss;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the operator finds the holders of a cluster whose status has no history. */
class LostHistoryTest {
  private static final String NO_MINIMUM = "{aerospikeConfig: {service: {min-cluster-size: 1}}}";

  @ParameterizedTest(name = "has a minimum: {0}")
  @ValueSource(booleans = {true, false})
  void restoreKeepsTheTestForMissingData(boolean hasMinimum) {
    TestCluster cluster = stable(3, 2);
    if (!hasMinimum) {
      cluster.withSpec(edited(spec(3, 2), NO_MINIMUM)).reconcile();
    }
    Optional<String> paths = entry(cluster, StartupFiles.MEMBERS_HAVE_DATA);

    restore(cluster).reconcile();
    cluster.reconcile();

    assertThat(entry(cluster, StartupFiles.MEMBERS_HAVE_DATA)).isPresent().isEqualTo(paths);
    assertThat(entry(cluster, StartupFiles.MEMBERS).orElseThrow().lines()).hasSize(3);
    assertThat(loss(cluster)).isEmpty();
  }

  @Test
  void podThatReportsMissingDataIsNoHolderOnceItHasStarted() {
    TestCluster cluster = restore(stable(3, 2));
    cluster.addPod("demo-0-2", 0, "A1").reportMissingData();

    withoutCluster(cluster).reconcile();

    assertThat(RequiredMembers.of(cluster.safety())).contains(new RequiredMembers(pods("0 1"), 2));
    assertThat(loss(cluster)).isEmpty();
  }

  @Test
  void lossIsReportedIfNoOtherPodHasTheRecordsEvenAfterTheClusterHasFormed() {
    TestCluster cluster = restore(stable(3, 2));
    cluster.addPod("demo-0-0", 0, "A1");
    pods("1 2").forEach(pod -> cluster.addPod(pod, 0, "A1").reportMissingData());

    recovered(cluster, "A1");

    assertThat(loss(cluster)).contains(PossibleDataLoss.Kind.STORAGE_LOST);
  }

  @Test
  void replacingAPvcEndsTheWaitForItsPod() {
    TestCluster cluster = restore(stable(3, 2));
    cluster.reconcile();

    pods("1 2").forEach(pod -> replaceWithEmptyPod(cluster, pod));
    withoutCluster(cluster).reconcile();

    assertThat(RequiredMembers.of(cluster.safety())).contains(new RequiredMembers(pods("0"), 1));
  }

  @Test
  void memberWhosePvcIsGoneHasNoRecordsButOneWithAnUnboundPvcHas() {
    TestCluster cluster = restore(stable(3, 2));
    cluster.withoutObject(cluster.observed().names().statefulSet(0));
    loseVolume(cluster, "demo-0-2");
    cluster.withObject(changed(pvc(cluster, "demo-0-1"), "{status: {phase: Pending}}"));

    cluster.reconcile();

    assertThat(RequiredMembers.of(cluster.safety())).contains(new RequiredMembers(pods("0 1"), 2));
  }

  @Test
  void requirementIsNoWeakerThanThePublishedOne() {
    TestCluster cluster = stable(3, 2);
    replaceWithEmptyPod(cluster, "demo-0-2");
    PersistentClusters.migrating(cluster, "A1");
    RequiredMembers before = RequiredMembers.of(cluster.safety()).orElseThrow();

    restore(cluster).reconcile();

    assertThat(RequiredMembers.of(cluster.safety()))
        .contains(before)
        .contains(new RequiredMembers(pods("0 1"), 2));
  }

  @Test
  void configMapWhosePvcsAreAllGoneStartsNoHistory() {
    TestCluster cluster = restore(stable(3, 2));
    pods("0 1 2").forEach(pod -> loseVolume(cluster, pod));

    cluster.reconcile();

    assertThat(loss(cluster)).isEmpty();
    assertThat(entry(cluster, StartupFiles.MEMBERS_HAVE_DATA)).isEmpty();
  }

  @ParameterizedTest(name = "PVCs created at {0}, running {1}: {2}")
  @CsvSource({"2020, 0, true", "2020, 0 1, false", "2022, 0, false"})
  void recreatedClusterThatServesWithoutTwoOldPvcsReportsOverwrittenRecords(
      int year, String running, boolean reports) {
    TestCluster cluster = restore(stable(3, 2).withSpec(edited(spec(3, 2), NO_MINIMUM)));
    ObjectNames names = cluster.observed().names();
    cluster.withoutObject(names.configMap(0));
    cluster.withObject(
        createdIn(2021, cluster.observed().object(names.statefulSet(0)).orElseThrow()));
    pods("0 1 2").forEach(pod -> cluster.withObject(createdIn(year, pvc(cluster, pod))));
    pods(running).forEach(pod -> cluster.addPod(pod, 0, "A1"));

    recovered(cluster, "A1");
    recovered(cluster, "A1");

    assertThat(loss(cluster))
        .isEqualTo(Optional.of(PossibleDataLoss.Kind.OVERWRITTEN).filter(_ -> reports));
  }

  @Test
  void configMapDropsAPodThatTheClusterHasRecoveredWithout() {
    TestCluster cluster = stable(5, 2).without("demo-0-0");

    recovered(cluster, "A1");

    assertThat(entry(cluster, StartupFiles.MEMBERS).orElseThrow()).doesNotContain("demo-0-0");
  }

  /** Leaves the objects and the PVCs, without a pod or a status. */
  private static TestCluster restore(TestCluster cluster) {
    cluster.podNames().forEach(cluster::without);
    return cluster.status(ClusterStatus.NONE);
  }

  private static ObservedObject createdIn(int year, ObservedObject object) {
    return changed(
        object, "{metadata: {creationTimestamp: \"%d-01-01T00:00:00Z\"}}".formatted(year));
  }

  private static ObservedObject changed(ObservedObject object, String patch) {
    return new ObservedObject(
        object.ref(),
        object.uid(),
        object.version(),
        object.owner(),
        object.terminating(),
        object.body().overlaidBy(Doc.of(patch)));
  }

  private static Optional<String> entry(TestCluster cluster, String key) {
    return cluster.observed().configMapEntry(0, key);
  }

  private static Optional<PossibleDataLoss.Kind> loss(TestCluster cluster) {
    return cluster.operatorState().possibleDataLoss().map(PossibleDataLoss::kind);
  }
}
