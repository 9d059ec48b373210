package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.failure.Advice;
import io.acko.domain.failure.LastResort;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.policy.preflight.SchedulingRoomSurvey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the advice for a full namespace if the operator can see the Kubernetes nodes. */
class RoomAdviceTest {
  private static final double PLENTY = 1e12;
  private static final String FULL = "stop_writes=true data_used_pct=72";
  private static final String FULL_FILE =
      FULL + " storage-engine.file[0]=/data/a storage-engine.file[0].free_wblocks=30";
  private static final String CONFIG =
      "aerospikeConfig: {namespaces: [{name: test, replication-factor: 2, storage-engine: {type: device, file: /data/a, filesize: 1G}}]}";
  private static final String STORAGE =
      "storage: {volumes: [{name: data, aerospike: {path: /data}, source: {persistentVolume: {size: 1Gi}}}]}";
  private static final String ON_PVC = CONFIG + ", " + STORAGE;
  private static final String MEMORY =
      "podSpec: {aerospikeContainer: {resources: {requests: {memory: 2Gi}, limits: {memory: 2Gi}}}}";

  private TestCluster cluster;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "8|true|raise spec.size to \\d, which restarts no pod: kubectl patch .*",
        "4|true|first let writes resume, .*: raise spec.size to 4, which restarts no pod: kubectl patch .*",
        "3|true|.* no room for .*, so set filesize to \\d+M and the size of volume data to \\dGi \\(if .*\\), .*--type=json .*",
        "3|false|first .*: provide 1 more Kubernetes node .*, and raise spec.size to 4, .*"
      })
  void advisesTheOneEditThatIsPossible(int machines, boolean canRestart, String advice) {
    start(ON_PVC).withRoomFor(machines, PLENTY);
    if (canRestart) {
      cluster.withAgents();
    }

    assertThat(report(FULL_FILE).text()).matches(advice);
  }

  @Test
  void patchesTheOverridesOfARackAndTheSpecOfTheOthers() {
    start(ON_PVC + ", rackConfig: {racks: [{id: 1}, {id: 2, " + ON_PVC + "}]}")
        .withAgents()
        .withRoomFor(3, PLENTY);

    assertThat(report(FULL_FILE).command().orElseThrow())
        .contains(
            "{\"op\":\"test\",\"path\":\"/spec/aerospikeConfig/namespaces/0/name\",\"value\":\"test\"}",
            "{\"op\":\"test\",\"path\":\"/spec/rackConfig/racks/1/id\",\"value\":2}",
            "\"/spec/aerospikeConfig/namespaces/0/storage-engine/filesize\"",
            "\"/spec/storage/volumes/0/source/persistentVolume/size\"",
            "\"/spec/rackConfig/racks/1/aerospikeConfig/namespaces/0/storage-engine/filesize\"",
            "\"/spec/rackConfig/racks/1/storage/volumes/0/source/persistentVolume/size\"")
        .doesNotContain("racks/0");
  }

  @Test
  void raisesTheMemoryRequestOnlyIfTheNodesHaveThatMemory() {
    start(MEMORY).withAgents().withRoomFor(3, PLENTY);
    assertThat(report(FULL).command().orElseThrow())
        .contains("storage-engine/data-size", "limits/memory", "requests/memory");

    cluster.withRoomFor(3, /* spareMemoryBytes= */ 0);
    assertThat(report(FULL).action()).contains("provide 1 more Kubernetes node");
  }

  @Test
  void awaitsThePodThatLetsWritesResume() {
    // Only the blocks that are reserved for defragmentation are free, and the new pod frees none.
    String full =
        "storage-engine.filesize=268435456 "
            + FULL_FILE.replace("free_wblocks=30", "free_wblocks=8");
    start(withFile("256M", "1Gi")).withAgents().withRoomFor(4, PLENTY).reconcile();
    assertThat(report(full).action()).contains("raise spec.size to 4");

    cluster.withUnappliedSpec(with(cluster.spec(), "size: 4"));

    assertThat(report(full)).isEqualTo(Advice.AWAIT_CHANGE);
  }

  @ParameterizedTest
  @CsvSource({"3, 4", "4, 6"})
  void addsAsManyPodsAsFreeABlock(int pods, int needed) {
    cluster = TestCluster.stable(with(TestCluster.spec(pods), withFile("256M", "1Gi")));
    cluster.withRoomFor(pods + 1, PLENTY).reconcile();
    cluster
        .reporting("namespace/test/storage-engine.filesize", "268435456")
        .reporting("namespace/test/storage-engine.file[0]", "/opt/aerospike/data/a")
        .reporting("namespace/test/storage-engine.file[0].free_wblocks", "8")
        .reporting("namespace/test/data_used_pct", "69")
        .reporting("namespace/test/client_write_error", "50");

    cluster.later(Duration.ofMinutes(1)).reconcile();

    assertThat(cluster.status().problem(Reason.OUT_OF_FREE_BLOCKS).orElseThrow().advice().action())
        .contains("raise spec.size to " + needed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", lifecycle: {onPlannedRestart: Refill}"})
  void restartsThatUndoDeletesAreALastResortEvenWithRefill(String refill) {
    start(ON_PVC + refill).withPvcs().withAgents().withRoomFor(3, PLENTY);
    report(FULL_FILE + " client_delete_success=500");

    Advice advice = report(FULL_FILE);

    assertThat(advice.action()).contains("provide 1 more Kubernetes node", "spec.size to 4");
    assertThat(advice.lastResorts().getFirst().step()).contains("set filesize to");
    assertThat(advice.lastResorts().getFirst().cost()).isEqualTo(LastResort.DELETES_RETURN);
  }

  @Test
  void namesThePvcsThatDoNotGrow() {
    start(withFile("1G", "2Gi")).withPvcs().withAgents().withRoomFor(3, PLENTY);
    report("storage-engine.filesize=1073741824 " + FULL_FILE);
    cluster.withUnappliedSpec(with(cluster.spec(), withFile("3G", "4Gi")));
    assertThat(reportWithOldPvcs()).isEqualTo(Advice.AWAIT_CHANGE);
    assertThat(reportWithOldPvcs()).isEqualTo(Advice.AWAIT_CHANGE);

    assertThat(reportWithOldPvcs().action())
        .contains("no progress", "has 2Gi of 4Gi", "revert the size and the filesize");
  }

  @Test
  void scaleUpWithoutMachinesIsNotAwaited() {
    start("").withAgents().withRoomFor(3, PLENTY);
    report(FULL);

    cluster.withUnappliedSpec(with(cluster.spec(), "size: 7"));

    assertThat(report(FULL).text())
        .contains("cannot finish", "3 of the 7 pods", "lower spec.size to 3 and set data-size")
        .contains("\"/spec/size\",\"value\":3");
  }

  @Test
  void asksForNoSecondEditWhileTheServersFreeTheRoomOfTheFirst() {
    start("").withAgents().withRoomFor(8, PLENTY);
    report(FULL);
    cluster.withUnappliedSpec(with(cluster.spec(), "size: 6"));
    cluster.reporting("statistics/migrate_partitions_remaining", "9");
    assertThat(report(FULL)).isEqualTo(Advice.AWAIT_CHANGE);
    List.of("demo-0-3", "demo-0-4", "demo-0-5").forEach(pod -> cluster.addPod(pod, 0, "B0B"));
    cluster.replicas("demo-0", 6).joined("B0B");

    assertThat(report(FULL, Duration.ofSeconds(20))).isEqualTo(Advice.AWAIT_CHANGE);
    assertThat(report(FULL, Duration.ofSeconds(20))).isEqualTo(Advice.AWAIT_CHANGE);
    assertThat(report(FULL).action()).contains("raise spec.size to 8");
  }

  @Test
  void nodesAreReadOnlyForALackOfRoomAndAFailedReadKeepsTheAnswer() {
    ClusterResource resource = start("").withRoomFor(3, PLENTY).observed().resource();
    assertThat(SchedulingRoomSurvey.isNeededFor(cluster.status(), resource)).isFalse();
    report(FULL);
    assertThat(SchedulingRoomSurvey.isNeededFor(cluster.status(), resource)).isTrue();

    ObservedCluster observed = cluster.observed();
    SchedulingRoomSurvey survey =
        new SchedulingRoomSurvey(observed.schedulingRoom(), Instant.EPOCH, resource.generation())
            .after(observed, UnwatchedResources.NOT_QUERIED, cluster.now());

    assertThat(survey.room()).isEqualTo(observed.schedulingRoom());
    assertThat(survey.isOutdated(observed, cluster.now().plusSeconds(60))).isFalse();
    assertThat(survey.isOutdated(observed, cluster.now().plusSeconds(120))).isTrue();
  }

  @Test
  void refusalOfDrainsRecordsWhichNamespaceLacksRoom() {
    start("");
    cluster
        .podNames()
        .forEach(pod -> cluster.pod(pod).responses().set("namespace/test/data_used_pct", "60"));
    cluster.later(Duration.ofMinutes(20)).reconcile();
    cluster.later(Duration.ofMinutes(20)).reconcile();

    assertThat(cluster.status().problem(Reason.EVICTION_WOULD_LOSE_DATA).orElseThrow().subject())
        .isEqualTo("test");
  }

  @Test
  void refusalOfDrainsKeepsItsFiguresWhileTheUsageStays() {
    start("");
    cluster
        .podNames()
        .forEach(pod -> cluster.pod(pod).responses().set("namespace/test/data_used_pct", "60"));
    Set<String> refusals = new TreeSet<>();

    for (int i = 0; i < 4; i++) {
      cluster.later(Duration.ofMinutes(20)).reconcile();
      cluster
          .status()
          .problem(Reason.EVICTION_WOULD_LOSE_DATA)
          .filter(refusal -> refusal.subject().equals("test"))
          .ifPresent(refusal -> refusals.add(refusal.message()));
    }

    assertThat(refusals).hasSize(1);
  }

  private Advice reportWithOldPvcs() {
    cluster.withPvcs();
    return report(FULL_FILE, Duration.ofSeconds(30));
  }

  private static String withFile(String file, String volume) {
    return ON_PVC
        .replace("/data", "/opt/aerospike/data")
        .replace("1Gi", volume)
        .replace("filesize: 1G", "filesize: " + file);
  }

  private TestCluster start(String fields) {
    cluster = TestCluster.stable(with(TestCluster.spec(3), fields));
    cluster.reconcile();
    return cluster;
  }

  private static ClusterSpec with(ClusterSpec spec, String fields) {
    return ClusterSpec.read(spec.document().overlaidBy(Doc.of("{" + fields + "}")));
  }

  private Advice report(String values) {
    return report(values, Duration.ofMinutes(1));
  }

  private Advice report(String values, Duration later) {
    for (String value : values.split(" ", -1)) {
      String[] pair = value.split("=", 2);
      cluster.reporting("namespace/test/" + pair[0], pair[1]);
    }
    cluster.later(later).reconcile();
    return cluster.status().problem(Reason.DATA_USED_PCT).orElseThrow().advice();
  }
}
