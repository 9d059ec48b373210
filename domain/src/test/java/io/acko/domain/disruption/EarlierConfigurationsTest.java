package io.acko.domain.disruption;

import static io.acko.domain.disruption.PersistentClusters.MIGRATIONS;
import static io.acko.domain.disruption.PersistentClusters.edited;
import static io.acko.domain.disruption.PersistentClusters.migrating;
import static io.acko.domain.disruption.PersistentClusters.records;
import static io.acko.domain.disruption.PersistentClusters.replaceWithEmptyPod;
import static io.acko.domain.disruption.PersistentClusters.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.disruption.records.PodStorage;
import io.acko.domain.disruption.records.StoreState;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.resources.ConfigMapPolicy;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.storage.EarlierConfigurations;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.Journal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests with which storage a recreated pod starts while an edit replaces the data file. */
class EarlierConfigurationsTest {
  private static final String FIRST = "demo-0-2";
  private static final String LAST = "demo-0-0";
  private static final String KEPT = "test.dat";
  private static final Map<String, String> ALL_KEPT =
      Map.of(LAST, KEPT, "demo-0-1", KEPT, FIRST, KEPT);
  private static final Map<String, String> ALL_BUT_FIRST = Map.of(LAST, KEPT, "demo-0-1", KEPT);
  private static final int MOST_RECONCILES = 10;

  private TestCluster cluster = PersistentClusters.stable(3, 2);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | type: device, file: /opt/aerospike/data/new.dat, filesize: 4G
          true  | type: device, file: /opt/aerospike/data/test.dat, filesize: 4G, cold-start-empty: true
          true  | type: memory, data-size: 4G
          false | type: device, file: /opt/aerospike/data/test.dat, filesize: 5G
          false | type: device, file: [/opt/aerospike/data/test.dat, /opt/aerospike/data/b.dat], filesize: 4G
          """)
  void podsKeepTheirConfigurationOnlyIfTheSpecWouldNotReadTheirRecords(
      boolean isKept, String engine) {
    edit(withEngine(3, engine));

    assertThat(keptFiles()).isEqualTo(isKept ? ALL_KEPT : Map.of());
  }

  @Test
  void podThatIsAwayDuringTheEditKeepsItsFileToo() {
    cluster.without(LAST);

    edit(withFile("new.dat"));

    assertThat(keptFiles()).isEqualTo(ALL_KEPT);
    assertThat(records(cluster).state(LAST)).isEqualTo(StoreState.BEHIND);
  }

  @Test
  void onlyThePodThatTheOperatorRestartsGetsTheNewFile() {
    edit(withFile("new.dat"));

    List<WriteStep> steps = awaitRestart();

    assertThat(steps.stream().map(step -> step.target().name()))
        .containsSubsequence("demo-0-config", FIRST);
    assertThat(keptFiles()).isEqualTo(ALL_BUT_FIRST);
    cluster.without(FIRST).reconcile();
    assertThat(keptFiles()).isEqualTo(ALL_BUT_FIRST);
  }

  @Test
  void podKeepsItsFileAgainIfItsRestartIsCancelled() {
    edit(withFile("new.dat"));
    awaitRestart();

    cluster.without(LAST).joined("A1").reporting(MIGRATIONS, "7");
    reconcileRepeatedly();

    assertThat(keptFiles()).isEqualTo(ALL_KEPT);
  }

  @Test
  void podThatIsDeletedJustBeforeItsRestartKeepsItsFile() {
    edit(withFile("new.dat"));
    assertThat(cluster.operatorState().journal().recorded()).isPresent();

    cluster.without(FIRST);
    reconcileRepeatedly();

    assertThat(keptFiles()).isEqualTo(ALL_KEPT);
  }

  @Test
  void recreatedPodHasItsOldFileAlthoughItsTemplateNamesTheNewOne() {
    restartFirstPod();

    cluster.addPod(LAST, 0, "A2").server(ServerContainerState.ABSENT).unreachable();
    reconcileRepeatedly();

    assertThat(keptFiles()).isEqualTo(ALL_BUT_FIRST);
    assertThat(new PodStorage(cluster.observed(), LAST).fileOf("test"))
        .hasValue("/test.dat on volume data");
    assertThat(records(cluster).state(LAST)).isEqualTo(StoreState.BEHIND);
  }

  @Test
  void afterARevertOnlyTheRestartedPodKeepsItsFile() {
    restartFirstPod();

    edit(spec(3, 2));

    assertThat(keptFiles()).isEqualTo(Map.of(FIRST, "new.dat"));
  }

  @Test
  void afterASecondEditEachPodKeepsItsOwnFile() {
    restartFirstPod();

    edit(withFile("third.dat"));

    assertThat(keptFiles()).isEqualTo(Map.of(LAST, KEPT, "demo-0-1", KEPT, FIRST, "new.dat"));
  }

  @Test
  void addedPodGetsTheNewFileAndIsASeedOfTheOthers() {
    edit(withEngine(4, "type: device, file: /opt/aerospike/data/new.dat, filesize: 4G"));

    assertThat(keptFiles()).isEqualTo(ALL_KEPT);
    assertThat(published().of(LAST).orElseThrow().file()).containsOnlyOnce("demo-0-3.");
  }

  @Test
  void keptConfigurationHasTheRestOfTheEditAndIsOutdated() {
    ClusterSpec desired =
        edited(withFile("new.dat"), "{aerospikeConfig: {service: {proto-fd-max: 20000}}}");

    edit(desired);

    EarlierConfigurations.Entry entry = published().of(LAST).orElseThrow();
    assertThat(entry.file()).contains("proto-fd-max 20000").doesNotContain("new.dat");
    assertThat(entry.hash())
        .isNotIn(
            cluster.observed().pod(LAST).orElseThrow().runningHash(),
            ConfigHash.in(configMap().body().map("data")));
  }

  @Test
  void podKeepsNoPathThatItsNewMountsWouldLeadElsewhere() {
    ClusterSpec moved = withEngine(3, "type: device, file: /moved/new.dat, filesize: 4G");
    String volume =
        "{name: data, source: {persistentVolume: {size: 10Gi}}, aerospike: {path: /moved}, cascadeDelete: true}";

    edit(edited(moved, "{storage: {volumes: [" + volume + "]}}"));

    assertThat(configMap().body().text("data", "aerospike.conf").orElseThrow())
        .contains("/moved/new.dat");
    assertThat(keptFiles()).isEmpty();
  }

  @Test
  void lossOfTheStatusChangesNoEntry() {
    restartFirstPod();

    cluster.status(ClusterStatus.NONE);
    reconcileRepeatedly();

    assertThat(keptFiles()).isEqualTo(ALL_BUT_FIRST);
  }

  @Test
  void historyTellsTheFileOfAnAbsentPodIfTheConfigMapIsDeleted() {
    restartFirstPod();

    cluster.without(LAST).withoutObject(configMap().ref());
    reconcileRepeatedly();

    assertThat(keptFiles()).isEqualTo(ALL_BUT_FIRST);
  }

  @Test
  void restartedPodKeepsItsFileAfterAllIfAnotherPodFailsBeforeItStarts() {
    edit(withFile("new.dat"));
    awaitRestart();
    cluster.without(FIRST).joined("A1").reporting(MIGRATIONS, "7").reconcile();

    cluster.without(LAST).joined("A2").reporting(MIGRATIONS, "7");
    reconcileRepeatedly();

    assertThat(keptFiles()).isEqualTo(ALL_KEPT);
  }

  @Test
  void restartedPodGetsTheNewFileIfAnotherPodIsBackWithItsRecords() {
    edit(withFile("new.dat"));
    awaitRestart();
    migrating(cluster.without(FIRST), "A1");

    cluster.pod(LAST).restartContainer();
    migrating(cluster, "A2");

    assertThat(keptFiles()).isEqualTo(ALL_BUT_FIRST);
  }

  @Test
  void restartedPodKeepsItsFileIfAnotherPodHasReturnedEmptyUnobserved() {
    edit(withFile("new.dat"));
    awaitRestart();
    migrating(cluster.without(FIRST), "A1");

    replaceWithEmptyPod(cluster, LAST);
    migrating(cluster, "A2");

    assertThat(keptFiles()).containsKey(FIRST);
  }

  @Test
  void podStaysSwitchedToTheNewFileWhileItShutsDown() {
    edit(withFile("new.dat"));
    awaitRestart();

    cluster.pod(FIRST).terminating();
    reconcileRepeatedly();

    assertThat(keptFiles()).isEqualTo(ALL_BUT_FIRST);
  }

  @Test
  void successorThatHasStartedOnTheOldFileKeepsIt() {
    edit(withFile("new.dat"));
    awaitRestart();
    String earlierHash = published().of(FIRST).orElseThrow().hash();

    cluster.addPod(FIRST, 0, "A1").marked(earlierHash, "run-1");
    migrating(cluster, "A1");

    assertThat(keptFiles()).isEqualTo(ALL_KEPT);
  }

  @Test
  void restartOfAnotherPodDoesNotSwitchAnAbsentPod() {
    edit(withFile("new.dat"));
    awaitRestart();
    Disruption ofFirst = cluster.operatorState().journal().current().orElseThrow();
    Disruption ofLast =
        new Disruption(
            ofFirst.type(),
            cluster.safety().uids(List.of(LAST)),
            ofFirst.wasReady(),
            ofFirst.clusterKey(),
            ofFirst.startTime());

    cluster.operatorState(cluster.operatorState().withJournal(_ -> new Journal(List.of(ofLast))));
    cluster.without(FIRST).reconcile();

    assertThat(keptFiles()).isEqualTo(ALL_KEPT);
  }

  @Test
  void podKeepsItsFileAgainIfAnInvalidEditCancelsItsRestart() {
    edit(withFile("new.dat"));
    awaitRestart();

    edit(edited(withFile("new.dat"), "{size: 100}"));

    assertThat(keptFiles()).isEqualTo(ALL_KEPT);
  }

  @Test
  void clusterThatHasNeverFormedKeepsNoFile() {
    cluster = TestCluster.fresh(spec(3, 2));
    cluster.podNames().forEach(pod -> cluster.pod(pod).down("CrashLoopBackOff").unreachable());

    edit(withFile("new.dat"));

    assertThat(configMap().body().text("data", "aerospike.conf").orElseThrow()).contains("new.dat");
    assertThat(keptFiles()).isEmpty();
  }

  @Test
  void podThatAScaleDownHasRemovedKeepsItsFileWhileItsRecordsAreCopied() {
    cluster = PersistentClusters.scalingDown(/* wasReady= */ true);

    edit(edited(withFile("new.dat"), "{size: 2}"));

    assertThat(keptFiles()).isEqualTo(ALL_KEPT);
  }

  @Test
  void configMapTellsTheFileOfAnAbsentPodIfTheStatusIsLost() {
    cluster.without(LAST).status(ClusterStatus.NONE);

    edit(withFile("new.dat"));

    assertThat(keptFiles()).isEqualTo(ALL_KEPT);
  }

  @Test
  void absentPodDoesNotReturnToTheFileThatItsRestartHasLeft() {
    restartFirstPod();
    edit(withFile("third.dat"));

    cluster.without(FIRST).withoutObject(configMap().ref());
    reconcileRepeatedly();

    assertThat(keptFiles()).containsAllEntriesOf(ALL_BUT_FIRST).doesNotContainEntry(FIRST, KEPT);
  }

  @ParameterizedTest
  @CsvSource({"ABSENT, true", "ENDED, false"})
  void repairSwitchesTheStorageOnlyIfAServerHasFailedOnIt(
      ServerContainerState state, boolean isKept) {
    cluster.pod(LAST).server(state).unreachable();
    PersistentClusters.recovered(cluster, "A1");
    edit(withFile("new.dat"));

    assertThat(awaitRestart().getLast().target().name()).isEqualTo(LAST);

    assertThat(keptFiles().containsKey(LAST)).isEqualTo(isKept);
  }

  /** Two empty pods could make up the minimum cluster size together. */
  @ParameterizedTest
  @CsvSource({"test.dat, 2", "new.dat, 1"})
  void podsThatGetNewStorageRestartAlone(String file, int together) {
    String engine = "{type: device, file: /opt/aerospike/data/" + file + ", filesize: 5G}";
    cluster = PersistentClusters.stable(3, 3);
    edit(
        edited(
            spec(3, 3),
            "{rollingUpdateBatchSize: 2, aerospikeConfig: {namespaces: [{name: test, replication-factor: 3, storage-engine: %s}]}}"
                .formatted(engine)));
    awaitRestart();
    cluster.addPod(FIRST, 0, "A1");
    cluster.joined("A1");

    assertThat(awaitRestart()).filteredOn(WriteStep::removesPod).hasSize(together);
  }

  @Test
  void waitingClusterCostsNoWrite() {
    restartFirstPod();

    assertThat(new ConfigMapPolicy().evaluate(cluster.context()))
        .isEqualTo(new PolicyResult.InSync());
  }

  private void restartFirstPod() {
    edit(withFile("new.dat"));
    awaitRestart();
    cluster.addPod(FIRST, 0, "A1");
    cluster.joined("A1").reporting(MIGRATIONS, "7");
    reconcileRepeatedly();
  }

  private void edit(ClusterSpec desired) {
    cluster.withUnappliedSpec(desired);
    reconcileRepeatedly();
  }

  /** The time stands still, so no restart begins. */
  private void reconcileRepeatedly() {
    for (int i = 0; i < 4; i++) {
      cluster.reconcile();
    }
  }

  /** Returns the steps of the reconcile that restarts a pod. */
  private List<WriteStep> awaitRestart() {
    for (int i = 0; i < MOST_RECONCILES; i++) {
      List<WriteStep> steps = cluster.later(Duration.ofSeconds(10)).reconcile().plan().steps();
      if (steps.stream().anyMatch(WriteStep::removesPod)) {
        return steps;
      }
    }
    throw new AssertionError("no pod was restarted: " + cluster.status().phaseReason());
  }

  /** Returns the data file of each pod that would start with an earlier configuration. */
  private Map<String, String> keptFiles() {
    Map<String, String> files = new TreeMap<>();
    published()
        .pods()
        .forEach(
            (pod, entry) -> {
              if (entry.isKept()) {
                files.put(pod, entry.file().replaceAll("(?s).*/data/(\\w+\\.dat).*", "$1"));
              }
            });
    return files;
  }

  private ObservedObject configMap() {
    return cluster.observed().object(cluster.observed().names().configMap(0)).orElseThrow();
  }

  private EarlierConfigurations published() {
    return EarlierConfigurations.of(cluster.observed(), 0);
  }

  private static ClusterSpec withFile(String name) {
    return withEngine(3, "type: device, file: /opt/aerospike/data/" + name + ", filesize: 4G");
  }

  private static ClusterSpec withEngine(int size, String engine) {
    return edited(
        spec(size, 2),
        "{aerospikeConfig: {namespaces: [{name: test, replication-factor: 2, storage-engine: {%s}}]}}"
            .formatted(engine));
  }
}
