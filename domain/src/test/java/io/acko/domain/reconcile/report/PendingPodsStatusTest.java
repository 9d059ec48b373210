package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.TestPod;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedEvent;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.topology.PendingPods;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Events explain a wait only while they are current, and are read only while a pod waits. */
class PendingPodsStatusTest {

  private static final String POD = "demo-0-1";
  private static final String CREATE = "create Pod demo-0-1 in StatefulSet demo-0 ";

  private final TestCluster cluster = TestCluster.stable(3);

  @Test
  void runningClusterReadsNoEvents() {
    assertThat(new PendingPods(cluster.observed()).needsPolling()).isFalse();
  }

  @Test
  void pausedClusterReportsTheWholeErrorInReady() {
    String error = "violates PodSecurity: " + "x".repeat(400);
    cluster.withUnappliedSpec(
        ClusterSpec.read(cluster.spec().document().with("paused", JsonValue.of(true))));

    reconcileWithoutPod(event("FailedCreate", CREATE + "failed error: " + error, 5));

    assertThat(cluster.status().phaseReason()).startsWith("Paused").hasSize(256);
    assertThat(cluster.status().condition(ConditionType.READY).orElseThrow().message())
        .contains(error);
    assertThat(cluster.lastResult().events())
        .extracting(ClusterEvent::reason)
        .contains("PodFailed");
  }

  @Test
  void supersededFailureAndFailureOfAnotherPodAreIgnored() {
    reconcileWithoutPod(
        event("SuccessfulCreate", CREATE + "successful", 10),
        event("FailedCreate", CREATE + "failed error: exceeded quota", 9),
        event("FailedCreate", "create Pod demo-0-10 in StatefulSet demo-0 failed error: no", 11));

    assertThat(cluster.status().phaseReason())
        .contains(POD + " has not been created by StatefulSet demo-0");
    assertThat(cluster.status().condition(ConditionType.DEGRADED)).isEmpty();
  }

  @Test
  void pvcThatIsBeingDeletedIsAWaitAndNoFailure() {
    reconcileWithoutPod(event("FailedCreate", CREATE + "failed error: pvc d is being deleted", 5));

    assertThat(cluster.status().phaseReason()).contains("pvc d is being deleted");
    assertThat(cluster.status().condition(ConditionType.DEGRADED)).isEmpty();
  }

  @Test
  void kubeletWarningIsReportedWithoutItsChangingSandboxId() {
    Optional<String> none = Optional.empty();
    ObservedPod pod =
        TestPod.named(POD)
            .ready(false)
            .network(
                new ObservedPod.Network(
                    Optional.of("a"), none, none, 3000, Optional.empty(), false, none))
            .containers(
                new ObservedPod.Containers(
                    ServerContainerState.ABSENT,
                    Optional.empty(),
                    none,
                    Optional.empty(),
                    /* reportedMissingData= */ false,
                    /* hasSurplusScript= */ true,
                    /* awaitsResponse= */ true,
                    /* hasRoomForAgent= */ true,
                    /* restarts= */ 0))
            .build();
    String message = "failed to setup network for sandbox \"" + "ab".repeat(32) + "\": no IP left";
    ObservedCluster observed =
        ObservedCluster.of(
                cluster.observed().resource(), cluster.observed().objects(), List.of(pod), Map.of())
            .withUnwatched(events(pod.uid(), event("FailedCreatePodSandBox", message, 5)));
    PendingPods pending = new PendingPods(observed);

    assertThat(pending.addTo(UnwatchedResourceQuery.NOTHING).eventsOf()).contains(pod.uid());
    assertThat(pending.problems(cluster.now()))
        .extracting(Problem::message)
        .containsExactly(
            POD + ": FailedCreatePodSandBox: failed to setup network for sandbox: no IP left");
  }

  @Test
  void onlyPodsWithoutAnyIpv4AddressHaveAProblem() {
    assertThat(PodProblem.ofAddresses(List.of("fd00::1"))).isPresent();
    assertThat(PodProblem.ofAddresses(List.of("fd00::1", "10.0.0.1"))).isEmpty();
    assertThat(PodProblem.ofAddresses(List.of())).isEmpty();
  }

  @Test
  void schedulerMessageEndsWithItsCause() {
    String cause = "0/9 nodes are available: 9 node(s) didn't match Pod's node affinity/selector";
    String attempts =
        ". preemption: 0/9 nodes are available: 9 Preemption is not helpful for scheduling.";

    assertThat(PodProblem.ofPod("Unschedulable", cause + attempts).text()).endsWith(cause);
  }

  @Test
  void rejectedIpv4ServiceIsExplained() {
    String error = "spec.ipFamilies[0]: Invalid value: \"IPv4\": not configured on this cluster";

    assertThat(
            RemediationHints.breakerOpen(
                error, FailureReason.IPV4_NOT_CONFIGURED, cluster.now(), Clusters.KEY))
        .contains("Use an IPv4 or dual-stack Kubernetes cluster");
  }

  private void reconcileWithoutPod(ObservedEvent... events) {
    Uid set = RackTopology.of(cluster.observed()).statefulSets().getFirst().object().uid();
    cluster.without(POD).withUnwatched(events(set, events)).reconcile();
  }

  private static UnwatchedResources events(Uid object, ObservedEvent... events) {
    return new UnwatchedResources(
        new TreeMap<>(),
        new Reading.Unknown<>("not requested"),
        new TreeMap<>(),
        Map.of(object, List.of(events)),
        new Reading.Unknown<>("not queried"),
        new TreeMap<>(),
        new TreeMap<>());
  }

  private static ObservedEvent event(String reason, String message, int version) {
    return ObservedEvent.of(
        JsonObject.build()
            .put("type", reason.startsWith("Failed") ? "Warning" : "Normal")
            .put("reason", reason)
            .put("message", message)
            .put("metadata", JsonObject.of("resourceVersion", String.valueOf(version)))
            .build());
  }
}
