package io.acko.domain.disruption;

import static io.acko.domain.disruption.PersistentClusters.edited;
import static io.acko.domain.disruption.PersistentClusters.pods;
import static io.acko.domain.disruption.PersistentClusters.scalingDown;
import static io.acko.domain.disruption.PersistentClusters.spec;
import static io.acko.domain.disruption.PersistentClusters.stable;
import static io.acko.domain.disruption.PersistentClusters.withoutCluster;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.FakeInfoResponses;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.MinClusterSize;
import io.acko.domain.disruption.facts.RequiredMembers;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.HibernationState;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which pods a cluster waits for, and which minimum its servers get as a result. */
class RequiredMembersTest {
  private static final String RUNNING_VALUE = "service/min-cluster-size";

  @ParameterizedTest
  @CsvSource({
    "3,RUNNING,false,true",
    "2,RUNNING,false,false",
    "3,ENDED,false,false",
    "3,RUNNING,true,false"
  })
  void silentServerIsPresentIfItMayBeTheUnseenMember(
      String size, ServerContainerState server, boolean terminating, boolean present) {
    TestCluster cluster = stable(3, 2).reporting("statistics/cluster_size", size);
    cluster.pod("demo-0-2").server(server).unreachable();
    if (terminating) {
      cluster.pod("demo-0-2").terminating();
    }

    assertThat(new RequiredMembers(pods("0 1 2"), 3).arePresent(cluster.observed()))
        .isEqualTo(present);
  }

  @Test
  void clusterThatIsRecreatedSmallerRequiresThePodsOfAllItsPvcs() {
    TestCluster cluster = stable(4, 2).withUnappliedSpec(spec(2, 2)).status(ClusterStatus.NONE);
    ObjectNames names = cluster.observed().names();
    cluster.podNames().forEach(cluster::without);

    cluster.withoutObject(names.statefulSet(0)).withoutObject(names.configMap(0));

    assertThat(RequiredMembers.of(cluster.safety()))
        .contains(new RequiredMembers(pods("0 1 2 3"), 4));
  }

  @Test
  void surplusPvcOfAnExistingStatefulSetIsNotInherited() {
    TestCluster cluster = stable(4, 2).withUnappliedSpec(spec(3, 2)).status(ClusterStatus.NONE);

    cluster.replicas("demo-0", 3).without("demo-0-3");

    assertThat(RequiredMembers.of(cluster.safety()).orElseThrow().pods()).isEqualTo(pods("0 1 2"));
  }

  @ParameterizedTest
  @CsvSource({"0,true", "1,false"})
  void revertDuringAnOutageNeedsTheRemovedPodIfTheOthersAreCutOff(
      String connections, boolean needed) {
    TestCluster cluster = withoutCluster(scalingDown(true)).withUnappliedSpec(spec(3, 2));

    cluster.reporting("statistics/heartbeat_connections", connections);

    assertThat(new RequiredMembers(pods("0 1 2"), 2).dependOn(pods("2"), cluster.safety()))
        .isEqualTo(needed);
  }

  @ParameterizedTest
  @CsvSource({"READY,1,false", "READY,0,true", "ENDED,1,true"})
  void missedQueryDoesNotUndoAScaleDown(
      ServerContainerState silent, String connections, boolean needed) {
    TestCluster cluster = withoutCluster(scalingDown(true));
    cluster.reporting("statistics/heartbeat_connections", connections);

    cluster.pod("demo-0-0").server(silent).unreachable();

    assertThat(new RequiredMembers(pods("0 1 2"), 2).dependOn(pods("2"), cluster.safety()))
        .isEqualTo(needed);
  }

  @ParameterizedTest
  @CsvSource({"RUNNING,3", "READY,2"})
  void resumeRequiresAllMembersUntilTheLastIsReady(ServerContainerState last, int minimum) {
    TestCluster cluster = stable(3, 2);
    HibernationState hibernation =
        new HibernationState(
            new TreeMap<>(Map.of("demo-0", 3)),
            cluster.safety().uids(cluster.podNames()),
            cluster.now());
    cluster.operatorState(cluster.operatorState().withHibernation(Optional.of(hibernation)));

    cluster.pod("demo-0-2").server(last);

    assertThat(MinClusterSize.of(cluster.safety()).size()).isEqualTo(minimum);
  }

  @ParameterizedTest
  @CsvSource({"2,2,false", "2,1 2,true", "3,2,true", "1,0 1 2,false"})
  void warnsIfFewerPodsRemainThanTheSpecRequires(int minimum, String givenUp, boolean warns) {
    String patch = "{aerospikeConfig: {service: {min-cluster-size: %d}}}".formatted(minimum);
    TestCluster cluster = stable(3, 2).withUnappliedSpec(edited(spec(3, 2), patch));

    assertThat(
            MinClusterSize.outageWithout(cluster.safety(), pods(givenUp)).contains("stops serving"))
        .isEqualTo(warns);
  }

  @ParameterizedTest
  @CsvSource({"RUNNING,false,3", "ABSENT,false,2", "RUNNING,true,2"})
  void newPodRaisesTheMinimumDuringAnOutageIfItCouldJoin(
      ServerContainerState server, boolean terminating, int minimum) {
    TestCluster cluster = withoutCluster(stable(3, 2).without("demo-0-1").without("demo-0-2"));
    cluster.addPod("demo-0-3", 0, "0").server(server);
    if (terminating) {
      cluster.pod("demo-0-3").terminating();
    }

    assertThat(MinClusterSize.of(cluster.safety()).size()).isEqualTo(minimum);
  }

  @ParameterizedTest
  @CsvSource({"3,true", "4,false"})
  void memberGetsNoMinimumAboveTheSizeOfItsCluster(int minimum, boolean sent) {
    TestCluster cluster = stable(3, 2).reporting(RUNNING_VALUE, "2");

    assertThat(new MinClusterSize(minimum, Optional.empty()).corrections(cluster.observed()))
        .hasSize(sent ? 3 : 0);
  }

  @Test
  void nodeOutsideTheClusterKeepsAMinimumThatCountsTheRespondingOutsiders() {
    TestCluster cluster = stable(5, 2).reporting(RUNNING_VALUE, "4");
    FakeInfoResponses outsider = cluster.pod("demo-0-3").responses();
    outsider.set("statistics/cluster_key", "0");
    outsider.set("statistics/cluster_is_member", "false");
    cluster.pod("demo-0-4").unreachable();

    MinClusterSize minimum =
        new MinClusterSize(2, Optional.of(new RequiredMembers(pods("0 1 2"), 2)));

    assertThat(minimum.corrections(cluster.observed()))
        .isEqualTo(Map.of("demo-0-0", 2, "demo-0-1", 2, "demo-0-2", 2, "demo-0-3", 3));
  }
}
