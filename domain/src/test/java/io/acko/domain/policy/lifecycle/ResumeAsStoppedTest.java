package io.acko.domain.policy.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.ScaleDowns;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResumeAsStoppedTest {
  private static final Duration WHILE = Duration.ofMinutes(2);
  private static final String HIBERNATED = "{lifecycle: {hibernated: true}}";
  private static final String NAMESPACE =
      """
      {aerospikeConfig: {namespaces: [{name: test, replication-factor: %d, indexes-memory-budget: %s,
        storage-engine: {type: device, file: /opt/aerospike/data/%s, filesize: 4G}}]}}
      """;
  private static final ClusterSpec STOPPED =
      edited(Clusters.persistent(3), NAMESPACE.formatted(2, "2G", "test.dat"));
  private static final ClusterSpec DANGEROUS =
      edited(edited(STOPPED, NAMESPACE.formatted(3, "3G", "other.dat")), "{size: 5}");

  private static final PodProblem ABORTED =
      PodProblem.terminated(
          ObjectNames.SERVER_CONTAINER,
          "Error",
          1,
          "CRITICAL (drv_ssd): hit stop-writes limit before drive scan completed");

  @ParameterizedTest(name = "status lost: {0}")
  @ValueSource(booleans = {false, true})
  void editsWaitUntilTheClusterHasResumed(boolean losesStatus) {
    TestCluster cluster = hibernated();
    if (losesStatus) {
      cluster.status(ClusterStatus.NONE);
    }

    cluster.withUnappliedSpec(edited(DANGEROUS, HIBERNATED)).reconcile();
    cluster.later(WHILE).reconcile();
    assertThat(cluster.status().phase()).contains(ClusterPhase.HIBERNATED);
    assertThat(cluster.status().condition(ConditionType.READY).orElseThrow().message())
        .contains("edits that wait until the cluster has resumed", "spec.size");

    cluster.withUnappliedSpec(DANGEROUS).reconcile();
    if (losesStatus) {
      cluster.status(ClusterStatus.NONE);
    }
    cluster.reconcile();
    assertThat(cluster.replicasOf("demo-0")).isEqualTo(3);
    assertThat(file(cluster)).contains("test.dat", "replication-factor 2");
    assertThat(cluster.observed().configMapEntry(0, StartupFiles.MIN_CLUSTER_SIZE)).contains("3");
  }

  @Test
  void cureAppliesOnlyOnceAServerFailsAndBringsNoOtherEdit() {
    TestCluster cluster = resumingWith(DANGEROUS);
    assertThat(file(cluster)).contains("indexes-memory-budget 2G");

    cluster.pod("demo-0-1").failing(ABORTED).server(ServerContainerState.ENDED);
    List<WriteStep> repair = ScaleDowns.next(cluster, WHILE);

    assertThat(repair).extracting(step -> step.target().name()).containsExactly("demo-0-1");
    assertThat(file(cluster))
        .contains("indexes-memory-budget 3G")
        .contains("test.dat", "replication-factor 2");

    cluster.addPod("demo-0-1", 0, "ABA").restartContainer().server(ServerContainerState.RUNNING);
    cluster.reconcile();
    assertThat(file(cluster)).contains("indexes-memory-budget 3G");
  }

  @Test
  void largerPvcIsACure() {
    JsonObject volume = STOPPED.document().objects("storage", "volumes").findFirst().orElseThrow();
    JsonObject larger = volume.overlaidBy(Doc.of("{source: {persistentVolume: {size: 99Gi}}}"));
    JsonObject storage = STOPPED.document().map("storage").with("volumes", JsonArray.of(larger));
    TestCluster cluster =
        resumingWith(ClusterSpec.read(STOPPED.document().with("storage", storage)));
    assertThat(cluster.reconcile().observed().spec().storage()).isEqualTo(STOPPED.storage());

    cluster.pod("demo-0-1").failing(ABORTED).server(ServerContainerState.ENDED);

    assertThat(cluster.reconcile().observed().spec().document().map("storage")).isEqualTo(storage);
  }

  @Test
  void errorOfAStoppingPodAppliesNoCure() {
    TestCluster cluster =
        TestCluster.stable(STOPPED).withPvcs().withSpec(edited(STOPPED, HIBERNATED));
    ScaleDowns.next(cluster, WHILE);
    cluster.replicas("demo-0", 0);
    cluster.pod("demo-0-1").failing(ABORTED).server(ServerContainerState.ENDED).terminating();

    assertThat(inEffect(cluster, edited(DANGEROUS, HIBERNATED)).aerospikeConfig())
        .isEqualTo(STOPPED.aerospikeConfig());
  }

  @Test
  void nodeAddressesOfTheStoppedSpecAreRead() {
    ClusterSpec external = edited(STOPPED, "{aerospikeNetworkPolicy: {accessType: hostExternal}}");
    TestCluster cluster = hibernated().withUnappliedSpec(STOPPED);
    assertThat(UnwatchedResourceQuery.of(cluster.observed()).nodeAddresses()).isFalse();

    cluster.status(cluster.status().withAppliedSpec(external.document()));

    assertThat(UnwatchedResourceQuery.of(cluster.observed()).nodeAddresses()).isTrue();
  }

  @Test
  void lowerIndexBudgetIsNoCure() {
    TestCluster cluster = resumingWith(edited(STOPPED, NAMESPACE.formatted(2, "1G", "test.dat")));

    cluster.pod("demo-0-1").failing(ABORTED).server(ServerContainerState.ENDED);
    ScaleDowns.next(cluster, WHILE);

    assertThat(file(cluster)).contains("indexes-memory-budget 2G");
  }

  @Test
  void schedulingAndRegistryApplyButNoOtherVersion() {
    String mirror = "mirror.example:5000/" + STOPPED.image();
    TestCluster cluster = hibernated();

    ClusterSpec moved = edited(withImage(mirror), "{podSpec: {nodeSelector: {pool: b}}}");
    assertThat(inEffect(cluster, moved)).isEqualTo(moved);

    assertThat(inEffect(cluster, withImage("aerospike:ce-8.1.9.0"))).isEqualTo(STOPPED);
  }

  @Test
  void hibernationStartsAfterTheRollout() {
    TestCluster cluster =
        TestCluster.stable(STOPPED).withSpec(edited(TestCluster.changed(STOPPED), HIBERNATED));

    assertThat(ScaleDowns.next(cluster, WHILE))
        .extracting(step -> step.target().name())
        .containsExactly("demo-0-2");
    assertThat(cluster.operatorState().hibernation()).isEmpty();
  }

  private static ClusterSpec withImage(String image) {
    return ClusterSpec.read(STOPPED.document().overlaidBy(JsonObject.of("image", image)));
  }

  private static ClusterSpec inEffect(TestCluster cluster, ClusterSpec requested) {
    return cluster.withUnappliedSpec(requested).reconcile().observed().spec();
  }

  private static TestCluster resumingWith(ClusterSpec requested) {
    TestCluster cluster = hibernated();
    cluster.withUnappliedSpec(edited(requested, "{lifecycle: {preflight: false}}")).reconcile();
    for (int i = 0; i < 3; i++) {
      cluster
          .addPod("demo-0-" + i, 0, "ABA")
          .restartContainer()
          .server(ServerContainerState.RUNNING);
    }
    cluster.reconcile();
    return cluster;
  }

  private static TestCluster hibernated() {
    TestCluster cluster =
        TestCluster.stable(STOPPED).withPvcs().withSpec(edited(STOPPED, HIBERNATED));
    ScaleDowns.next(cluster, WHILE);
    cluster.replicas("demo-0", 0);
    cluster.podNames().forEach(cluster::without);
    ScaleDowns.next(cluster, WHILE);
    return cluster;
  }

  private static String file(TestCluster cluster) {
    return cluster.observed().configMapEntry(0, "aerospike.conf").orElseThrow();
  }

  private static ClusterSpec edited(ClusterSpec spec, String patch) {
    return ClusterSpec.read(spec.document().overlaidBy(Doc.of(patch)));
  }
}
