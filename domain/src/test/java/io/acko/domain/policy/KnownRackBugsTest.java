package io.acko.domain.policy;

import static io.acko.domain.policy.ScaleDowns.next;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.admission.ValidatedSpec;
import io.acko.domain.capacity.HoldSupport;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.pod.migration.MigrationTimes;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.IntOrPercent;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Regression tests for ACKO's rack bugs, tagged with their IDs. */
class KnownRackBugsTest {
  private static final Duration LONG = Duration.ofMinutes(10);

  private static ClusterSpec spec(int size, String more) {
    return ClusterSpec.read(Clusters.specDocument(size).overlaidBy(Doc.of(more)));
  }

  private static List<JsonObject> templates(ClusterSpec spec) {
    return TestCluster.fresh(spec).observed().objects().values().stream()
        .filter(object -> object.ref().kind() == ObjectKind.STATEFUL_SET)
        .map(set -> set.body().map("spec").map("template"))
        .toList();
  }

  private static List<String> reported(ClusterSpec spec) {
    return ValidatedSpec.of(Clusters.resource(spec)).findings().stream()
        .map(ValidationFinding::rule)
        .toList();
  }

  /** The hook has no fixed delay, and a short grace period gets no hold. */
  @Test
  @Tag("F028")
  void hookLeavesTimeToFlushAndShortGracePeriodWarns() {
    JsonObject pod = templates(Clusters.spec(3)).getFirst().map("spec");
    JsonObject server = pod.list("containers").maps().getFirst();
    assertThat(server.map("lifecycle").map("preStop").map("exec").list("command").texts())
        .endsWith("leave", "30")
        .noneMatch(word -> word.contains("sleep"));
    JsonObject brief =
        Doc.of(
            "{podSpec: {terminationGracePeriodSeconds: %d}}"
                .formatted(MigrationTimes.HOOK_TIMEOUT.toSeconds() + 2));
    TestCluster hurried =
        TestCluster.stable(ClusterSpec.read(Clusters.specDocument(3).overlaidBy(brief)))
            .withAgents();
    assertThat(HoldSupport.of(hurried.observed(), hurried.podNames()))
        .isEqualTo(HoldSupport.SHORT_GRACE_PERIOD);
    int grace =
        pod.get("terminationGracePeriodSeconds").flatMap(JsonValue::asInteger).orElseThrow();
    assertThat(grace).isGreaterThanOrEqualTo(30);
    assertThat(reported(spec(3, "{podSpec: {terminationGracePeriodSeconds: 15}}")))
        .contains("grace-period-short");
  }

  @Test
  @Tag("F049")
  void everyRackGetsPodsOrWarns() {
    String racks = "{rackConfig: {racks: [{id: 1}, {id: 2}, {id: 3}]}}";
    for (int size = 3; size <= 8; size++) {
      assertThat(spec(size, racks).rackSizes()).allMatch(pods -> pods > 0);
      assertThat(reported(spec(size, racks))).doesNotContain("racks-without-pods");
    }
    assertThat(reported(spec(2, racks))).contains("racks-without-pods");
  }

  /** ACKO takes the percentage of the pods being removed. */
  @ParameterizedTest
  @CsvSource({"50%, 4, 2", "50%, 5, 2", "100%, 3, 3", "34%, 3, 1", "2, 5, 2"})
  @Tag("F050")
  void batchPercentageRefersToRackSize(String share, int rack, int pods) {
    assertThat(IntOrPercent.read(Optional.of(JsonValue.of(share))).orElseThrow().of(rack))
        .isEqualTo(pods);
  }

  @Test
  @Tag("F050")
  void replicationFactorLimitsBatchPercentage() {
    ClusterSpec half =
        TestCluster.withReplicationFactor(
            spec(6, "{rackConfig: {racks: [{id: 1}], rollingUpdateBatchSize: 50%}}"), 3);
    TestCluster cluster = TestCluster.stable(half).withSpec(TestCluster.changed(half));
    assertThat(disruptions(threeCopies(cluster))).as("the first shows that it works").hasSize(1);
    cluster.addPod("demo-1-5", 1, "0");
    cluster.joined("A1");
    assertThat(disruptions(threeCopies(cluster))).as("replication factor 3 allows two").hasSize(2);
  }

  private static TestCluster threeCopies(TestCluster cluster) {
    for (String pod : cluster.podNames()) {
      cluster
          .pod(pod)
          .responses()
          .set("namespace/test/replication-factor", "3")
          .set("namespace/test/effective_replication_factor", "3");
    }
    return cluster;
  }

  private static List<WriteStep> disruptions(TestCluster cluster) {
    return next(cluster, LONG).stream().filter(WriteStep::disrupts).toList();
  }

  /** Selectors are immutable, so ACKO's selector stays and matches the pods of all racks. */
  @Test
  @Tag("F051")
  void assignsPodToStatefulSetByName() {
    TestCluster cluster = TestCluster.stable(spec(4, "{rackConfig: {racks: [{id: 1}, {id: 11}]}}"));
    RackTopology topology = RackTopology.of(cluster.observed());
    for (String pod : List.of("demo-1-0", "demo-1-1", "demo-11-0", "demo-11-1")) {
      assertThat(topology.forPod(pod).map(RackStatefulSet::name))
          .contains(pod.substring(0, pod.lastIndexOf('-')));
    }
    assertThat(templates(cluster.spec()))
        .extracting(template -> template.text("metadata", "labels", "acko.io/rack").orElse(""))
        .containsExactlyInAnyOrder("1", "11");
  }

  @Test
  @Tag("B063")
  @Tag("F052")
  void warnsThatRacksDoNotPlaceReplicas() {
    ClusterSpec aware = spec(4, "{rackConfig: {namespaces: [test], racks: [{id: 1}, {id: 2}]}}");
    assertThat(reported(aware)).contains("rack-namespaces-ignored");
    assertThat(TestCluster.fresh(aware).observed().objects().values())
        .filteredOn(object -> object.ref().kind() == ObjectKind.CONFIG_MAP)
        .extracting(object -> object.body().map("data").text("aerospike.conf").orElse(""))
        .hasSize(2)
        .noneMatch(conf -> conf.contains("rack-id"));
  }

  @Test
  @Tag("F053")
  void combinesPlacementAffinityAndAntiAffinity() {
    String desired =
        "{nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms:"
            + " [{matchExpressions: [{key: disk, operator: Exists}]}]}}}";
    for (String place :
        List.of(
            "{podSpec: {multiPodPerHost: false, affinity: "
                + desired
                + "}, rackConfig: {racks: [{id: 1, zone: a}]}}",
            "{podSpec: {multiPodPerHost: false}, rackConfig: {racks: [{id: 1, zone: a, podSpec:"
                + " {affinity: "
                + desired
                + "}}]}}")) {
      String affinity =
          JsonPrinter.print(templates(spec(3, place)).getFirst().map("spec").map("affinity"));
      assertThat(affinity)
          .as(place)
          .contains("disk", "topology.kubernetes.io/zone", "podAntiAffinity");
    }
  }

  /** The scale subresource bypasses the webhook. */
  @Test
  @Tag("F054")
  void sizeBelowReplicationFactorBlocksScaleDownButNotDeletion() {
    ClusterSpec three = TestCluster.withReplicationFactor(Clusters.spec(3), 3);
    ClusterSpec two = TestCluster.withReplicationFactor(Clusters.spec(2), 3);
    TestCluster cluster = threeCopies(TestCluster.stable(three)).withUnappliedSpec(two);
    assertThat(disruptions(cluster)).isEmpty();
    assertThat(cluster.replicasOf("demo-0")).isEqualTo(3);
    assertThat(KnownStaleCacheBugsTest.goingPlan(cluster.observed()).steps())
        .singleElement()
        .isInstanceOf(WriteStep.PatchMetadata.class);
  }
}
