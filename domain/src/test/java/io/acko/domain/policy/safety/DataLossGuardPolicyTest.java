package io.acko.domain.policy.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.FullText;
import io.acko.domain.Statuses;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.Reason;
import io.acko.domain.status.RestartReason;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DataLossGuardPolicyTest {
  private static final String MEMORY = "{type: memory, data-size: 1073741824}";
  private static final String FILE = "{type: device, file: /data/a.dat, filesize: 4294967296}";
  private static final String OTHER = "{type: device, file: /data/b.dat, filesize: 4294967296}";
  private static final String LARGER = "{type: device, file: /data/a.dat, filesize: 8589934592}";
  private static final String ADDED =
      "{type: device, file: [/data/a.dat, /data/b.dat], filesize: 4294967296}";

  @Test
  void blocksRemovalOfNonEmptyNamespaceUntilOverridden() {
    TestCluster cluster = running(MEMORY).withUnappliedSpec(spec("tset", MEMORY));
    assertThat(cluster.reconcile().plan().steps()).isEmpty();
    assertThat(cluster.status().problems().toString())
        .contains("namespace test", DataLossOverride.ANNOTATION);

    cluster.podNames().forEach(pod -> cluster.pod(pod).unreachable());
    assertThat(isHeld(cluster)).as("unknown is not empty").isTrue();

    assertThat(isHeld(cluster.allowDataLoss("test"))).isFalse();
  }

  @Test
  void blocksRemovalOfNamespaceWhenConfigMapCannotBeParsed() {
    TestCluster cluster = running(MEMORY);
    cluster.reconcile();
    ObservedObject map =
        cluster.observed().object(cluster.observed().resource().names().configMap(0)).orElseThrow();
    JsonObject edited = map.body().with("data", JsonObject.of("aerospike.conf", "namespace {"));
    cluster.withObject(
        new ObservedObject(map.ref(), map.uid(), map.version(), map.owner(), false, edited));

    assertThat(isHeld(cluster.withUnappliedSpec(spec("tset", MEMORY)))).isTrue();
  }

  @Test
  void storageMoveOfTheOnlyReplicaReachesNoConfigMapWithoutConsent() {
    ClusterSpec before = TestCluster.withReplicationFactor(spec("test", FILE), 1);
    TestCluster cluster = TestCluster.stable(before);
    cluster.status(Statuses.applied(cluster.status(), before.document()));
    assertThat(isHeld(cluster.withUnappliedSpec(TestCluster.changed(before)))).isFalse();

    cluster.withUnappliedSpec(TestCluster.withReplicationFactor(spec("test", OTHER), 1));
    assertThat(cluster.reconcile().plan().steps())
        .allMatch(step -> step.target().kind() == ObjectKind.POD_DISRUPTION_BUDGET);
    assertThat(cluster.status().phaseReason()).contains("would not find its records");

    assertThat(isHeld(cluster.allowDataLoss("test"))).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        LARGER + "|storage-engine.filesize|8589934592|filesize 4294967296",
        ADDED + "|storage-engine.file[1]|/data/b.dat|lacks /b.dat on volume d"
      })
  void holdsRevertOfStorageThatAPodAlreadyUses(
      String engine, String statistic, String value, String message) {
    TestCluster cluster = running(FILE).withSpec(spec("test", engine));
    ClusterSpec reverted = spec("test", FILE);
    assertThat(isHeld(cluster.copy().withUnappliedSpec(reverted))).as("no pod ran it").isFalse();

    TestCluster.Pod restarted = cluster.addPod("demo-0-2", 0, TestCluster.KEY);
    restarted
        .responses()
        .set("namespace/test/storage-engine.file[0]", "/data/a.dat")
        .set("namespace/test/storage-engine.filesize", "4294967296");
    assertThat(isHeld(cluster.withUnappliedSpec(reverted))).as("reports the old files").isFalse();

    restarted.responses().set("namespace/test/" + statistic, value);
    Optional<String> conf = cluster.observed().configMapEntry(0, "aerospike.conf");
    cluster.reconcile();
    assertThat(cluster.observed().configMapEntry(0, "aerospike.conf")).isPresent().isEqualTo(conf);
    assertThat(cluster.status().phaseReason()).contains(message, "demo-0-2");
    assertThat(isHeld(cluster.copy().allowDataLoss("test"))).isFalse();
    assertThat(isHeld(cluster.copy().withUnappliedSpec(spec("test", engine)))).isFalse();
    String renamed = FILE.replace("a.dat", "c.dat");
    assertThat(isHeld(cluster.copy().withUnappliedSpec(spec("test", renamed)))).isFalse();

    restarted.unreachable();
    assertThat(isHeld(cluster)).as("unknown is not unchanged").isTrue();
    restarted.down("CrashLoopBackOff");
    assertThat(isHeld(cluster)).as("the revert may be the fix").isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "2, ENDED, 1, false",
    "2, ENDED, 2, true",
    "2, ABSENT, 1, false",
    "2, ABSENT, 2, true",
    "1, ENDED, 1, true",
    "1, ABSENT, 1, true"
  })
  void holdsRevertForDownPodsThatMayHaveTheOnlyReplica(
      int replicas, ServerContainerState state, int down, boolean held) {
    TestCluster cluster = running(FILE);
    cluster
        .podNames()
        .forEach(
            pod ->
                cluster
                    .pod(pod)
                    .responses()
                    .set("namespace/test/effective_replication_factor", "" + replicas));
    cluster.reconcile();
    cluster.withSpec(spec("test", LARGER));
    for (String pod : cluster.podNames().subList(0, down)) {
      cluster.addPod(pod, 0, TestCluster.KEY).down("CrashLoopBackOff").server(state);
    }
    cluster.withUnappliedSpec(spec("test", FILE)).reconcile();

    assertThat(cluster.status().phaseReason().contains("would truncate")).isEqualTo(held);
    assertThat(isHeld(cluster.allowDataLoss("test"))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theStatusAdvisesOnlyARevertThatItWouldAccept(boolean hasLargerFile) {
    TestCluster cluster = running(FILE).withSpec(spec("test", LARGER));
    if (hasLargerFile) {
      cluster.addPod("demo-0-2", 0, TestCluster.KEY).unreachable();
    }
    Disruption restart =
        new Disruption(
            DisruptionRequest.restart(List.of("demo-0-1"), RestartReason.CONFIG_CHANGED).type(),
            cluster.safety().uids(List.of("demo-0-1")),
            /* wasReady= */ true,
            TestCluster.KEY,
            cluster.now());
    cluster.operatorState(cluster.operatorState().withJournal(one -> one.withRecorded(restart)));
    cluster
        .addPod("demo-0-1", 0, "0")
        .failing(PodProblem.ofPod("Unschedulable", "0/3 nodes are available"))
        .server(ServerContainerState.ABSENT)
        .unreachable();

    cluster.reconcile();

    String action =
        FullText.of(cluster.status().problem(Reason.RESTART_FAILED).orElseThrow().advice());
    assertThat(action.contains("revert")).isEqualTo(!hasLargerFile);
  }

  private static TestCluster running(String engine) {
    TestCluster cluster = TestCluster.stable(spec("test", engine));
    return cluster.status(Statuses.applied(cluster.status(), cluster.spec().document()));
  }

  private static boolean isHeld(TestCluster cluster) {
    return new DataLossGuardPolicy().evaluate(cluster.context()) instanceof PolicyResult.Wait;
  }

  private static ClusterSpec spec(String namespace, String engine) {
    String more =
        "{storage: {volumes: [{name: d, aerospike: {path: /data},"
            + " source: {persistentVolume: {size: 10Gi}}}]}, aerospikeConfig: {namespaces:"
            + " [{name: %s, replication-factor: 2, storage-engine: %s}]}}";
    return ClusterSpec.read(
        Clusters.specDocument(3).overlaidBy(Doc.of(more.formatted(namespace, engine))));
  }

  @Test
  void holdsRevertThatWouldTruncateTheFilesOfARemovedRack() {
    TestCluster cluster = running(FILE).withSpec(spec("test", LARGER));
    cluster.addPod("demo-0-2", 0, TestCluster.KEY).unreachable();
    JsonObject moved = spec("test", FILE).document().with("rackConfig", TestCluster.oneRack());

    cluster.withUnappliedSpec(ClusterSpec.read(moved)).reconcile();

    assertThat(cluster.status().phaseReason())
        .contains("would truncate the files of demo-0-2", "keep its rack");
  }
}
