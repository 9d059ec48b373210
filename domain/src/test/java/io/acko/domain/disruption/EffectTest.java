package io.acko.domain.disruption;

import static io.acko.domain.disruption.PersistentClusters.pods;
import static io.acko.domain.disruption.PersistentClusters.pvc;
import static io.acko.domain.disruption.PersistentClusters.spec;
import static io.acko.domain.disruption.PersistentClusters.stable;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.Effect;
import io.acko.domain.disruption.facts.Effect.Returns;
import io.acko.domain.disruption.facts.Effect.Stops;
import io.acko.domain.disruption.facts.EffectClassifier;
import io.acko.domain.observation.KubernetesNodeHealth;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.status.RestartReason;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the operator believes that each kind of disruption does to the cluster. */
class EffectTest {
  private static final String POD = "demo-0-2";
  private static final DisruptionRequest REPAIR =
      DisruptionRequest.repair(POD, RestartReason.CONFIG_CHANGED);
  private static final DisruptionRequest REPLACE_LOST =
      DisruptionRequest.repair(POD, RestartReason.NODE_LOST);
  private static final DisruptionRequest REMOVE = DisruptionRequest.scaleDown("demo-0", 3, POD);

  @ParameterizedTest
  @CsvSource({
    "MEMBER,      AS_SPECIFIED, false, takesCopyAway reliesOnCluster",
    "MEMBER,      AS_SPECIFIED, true,  endsStall repairs takesCopyAway reliesOnCluster",
    "MEMBER,      WITH_VOLUMES, false, takesCopyAway reliesOnCluster",
    "UNREADY_POD, AS_SPECIFIED, true,  replacesBrokenPod repairs reliesOnCluster",
    "NOTHING,     AS_SPECIFIED, false, replacesBrokenPod repairs",
    "UNREADY_POD, NEVER,        false, takesCopyAway reliesOnCluster",
    "NOTHING,     NEVER,        false, reliesOnCluster"
  })
  void propertiesSelectTheChecks(Stops stops, Returns returns, boolean skips, String expected) {
    Effect effect = new Effect(List.of(POD), stops, returns, skips);
    Map<String, Boolean> properties =
        Map.of(
            "endsStall", effect.endsStall(),
            "replacesBrokenPod", effect.replacesBrokenPod(),
            "repairs", effect.repairs(),
            "takesCopyAway", effect.takesCopyAway(),
            "reliesOnCluster", effect.reliesOnCluster());

    assertThat(properties.keySet().stream().filter(properties::get))
        .containsExactlyInAnyOrder(expected.split(" "));
  }

  @Test
  void restartStopsAMember() {
    DisruptionRequest restart =
        DisruptionRequest.restart(List.of(POD), RestartReason.CONFIG_CHANGED);

    assertThat(effect(restart, stable(3, 2)))
        .isEqualTo(new Effect(List.of(POD), Stops.MEMBER, Returns.AS_SPECIFIED));
  }

  @Test
  void hibernationStopsMembersOnceTheClusterHasFormed() {
    DisruptionRequest hibernate = DisruptionRequest.hibernate(pods("0 1 2"));

    Effect effect = effect(hibernate, stable(3, 2));

    assertThat(effect).isEqualTo(new Effect(List.of(), Stops.MEMBER, Returns.ON_RESUME));
    assertThat(effect.takesCopyAway()).isFalse();
    assertThat(effect(hibernate, neverFormed()).stops()).isEqualTo(Stops.NOTHING);
    assertThat(effect(hibernate, TestCluster.stable(3).allowDataLoss("test")).stops())
        .isEqualTo(Stops.NOTHING);
  }

  @ParameterizedTest
  @CsvSource({"READY,MEMBER", "ENDED,UNREADY_POD"})
  void scaleDownRemovesAPodWithRecords(ServerContainerState server, Stops stops) {
    TestCluster cluster = stable(3, 2);
    cluster.pod(POD).server(server);

    assertThat(effect(REMOVE, cluster)).isEqualTo(new Effect(List.of(POD), stops, Returns.NEVER));
  }

  @Test
  void scaleDownLosesNothingWithAPodThatNeverStarted() {
    TestCluster cluster = stable(2, 2).withSpec(spec(3, 2));
    cluster.addPod(POD, 0, "A1").server(ServerContainerState.ABSENT);

    assertThat(effect(REMOVE, cluster).stops()).isEqualTo(Stops.NOTHING);
  }

  @ParameterizedTest
  @CsvSource({"ABSENT,NOTHING", "ENDED,NOTHING", "RUNNING,UNREADY_POD", "UNKNOWN,UNREADY_POD"})
  void onlyAServerThatIsKnownToBeDownIsHarmless(ServerContainerState server, Stops stops) {
    assertThat(effect(REPAIR, left(server)))
        .isEqualTo(new Effect(List.of(POD), stops, Returns.AS_SPECIFIED));
  }

  @Test
  void stoppedPodWithALastCopyIsNotHarmless() {
    TestCluster cluster = left(ServerContainerState.ENDED).without("demo-0-1");

    cluster.withObject(PvcFixtures.terminating(pvc(cluster, POD)));

    assertThat(effect(REPAIR, cluster).stops()).isEqualTo(Stops.UNREADY_POD);
  }

  @Test
  void orphanIsHarmlessOnlyWhileEveryServerResponds() {
    TestCluster cluster = stable(3, 2);
    cluster
        .pod(POD)
        .responses()
        .set("statistics/cluster_size", "0")
        .set("statistics/cluster_key", "0")
        .set("statistics/migrate_allowed", "false");
    assertThat(effect(REPAIR, cluster).stops()).isEqualTo(Stops.NOTHING);

    cluster.pod("demo-0-1").timingOut();

    assertThat(effect(REPAIR, cluster).stops()).isEqualTo(Stops.UNREADY_POD);
  }

  @Test
  void serverOfANewClusterIsHarmlessUnlessItMayHaveRecords() {
    TestCluster cluster = neverFormed();
    assertThat(effect(REPAIR, cluster).stops()).isEqualTo(Stops.NOTHING);

    cluster.pod(POD).timingOut();
    assertThat(effect(REPAIR, cluster).stops()).isEqualTo(Stops.UNREADY_POD);

    cluster.accept(Loss.onlyOn(List.of(POD)), "test");
    assertThat(effect(REPAIR, cluster).stops()).isEqualTo(Stops.NOTHING);
  }

  @ParameterizedTest
  @CsvSource({"UNREACHABLE,false", "DELETED,true"})
  void lostPodWaitsForMigrationsUnlessItsNodeIsGone(
      KubernetesNodeHealth.State node, boolean skips) {
    TestCluster cluster = left(ServerContainerState.UNKNOWN);
    cluster.pod(POD).on("c");

    Degradation.node(cluster, node, cluster.now());

    assertThat(effect(REPLACE_LOST, cluster))
        .isEqualTo(new Effect(List.of(POD), Stops.LOST_POD, Returns.AS_SPECIFIED, skips));
  }

  @Test
  void repairDoesNotWaitForACopyThatHasNoRoom() {
    TestCluster cluster =
        left(ServerContainerState.RUNNING).reporting("namespace/test/stop_writes", "true");

    assertThat(effect(REPAIR, cluster).skipsMigrations()).isTrue();
    assertThat(
            effect(DisruptionRequest.repair("demo-0-1", RestartReason.CONFIG_CHANGED), cluster)
                .skipsMigrations())
        .as("for a pod that is still a member")
        .isFalse();
  }

  private static TestCluster left(ServerContainerState server) {
    TestCluster cluster = stable(3, 2);
    cluster.pod(POD).server(server);
    cluster.joined("A1").pod(POD).unreachable();
    return cluster;
  }

  private static TestCluster neverFormed() {
    return TestCluster.fresh(spec(3, 2)).reporting("namespace/test/master_objects", "0");
  }

  private static Effect effect(DisruptionRequest request, TestCluster cluster) {
    return EffectClassifier.classify(request, cluster.safety());
  }
}
