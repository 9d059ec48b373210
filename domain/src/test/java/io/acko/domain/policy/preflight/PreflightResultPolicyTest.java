package io.acko.domain.policy.preflight;

import static io.acko.domain.policy.preflight.PreflightFixture.NO_IMAGE;
import static io.acko.domain.policy.preflight.PreflightFixture.REJECTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.LastResort;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Headline;
import io.acko.domain.status.Reason;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PreflightResultPolicyTest {
  private static final String REFERRAL = "; acko status lists other ways out";

  private static final PodProblem NO_ROOM = PodProblem.ofPod("Unschedulable", "Too many pods");

  private final PreflightFixture test = PreflightFixture.upgrading();

  @Test
  void specIsAcceptedOnlyAfterItsPreflightHasPassed() {
    PreflightFixture failing = PreflightFixture.upgrading();
    failing.reconcile();
    failing.withPod(PreflightFixture.REJECTED).reconcile();
    assertThat(failing.cluster.status().acceptedSpec()).isEmpty();

    PreflightFixture passing = PreflightFixture.upgrading();
    passing.withPod(true).reconcile();
    assertThat(passing.cluster.status().acceptedSpec()).contains(passing.cluster.spec().document());
  }

  @Test
  void appliesTheChangeOnlyAfterThePodIsReady() {
    assertThat(test.withPod(false).steps()).isEmpty();
    assertThat(warnings(test.reconcile())).isEmpty();

    assertThat(test.withPod(true).steps()).contains("Apply StatefulSet");
  }

  @Test
  void rejectionOpensTheBreakerAndATrialRepeatsThePreflightWithoutANewEvent() {
    assertThat(test.withPod(REJECTED).steps()).isEmpty();
    List<ClusterEvent> first = warnings(test.reconcile());
    assertThat(first).singleElement().asString().contains("PermanentError", "has unknown value");

    test.cluster.later(Duration.ofHours(1));
    assertThat(test.withoutPod().steps()).containsExactly("Apply Pod");
    test.reconcile();
    assertThat(test.cluster.status().breaker().state()).isInstanceOf(BreakerHalfOpenState.class);

    assertThat(warnings(test.withPod(REJECTED).reconcile())).isEmpty();
    assertThat(test.cluster.status().breaker().state()).isInstanceOf(BreakerOpenState.class);
  }

  @Test
  void continuesWhenTheImageCanBePulled() {
    assertThat(warnings(test.withPod(NO_IMAGE).reconcile()))
        .singleElement()
        .asString()
        .contains("ImagePullFailed", "absent:1");
    assertThat(test.cluster.status().breaker().state()).isInstanceOf(BreakerClosedState.class);

    test.cluster.later(Duration.ofMinutes(1));
    assertThat(test.withPod(true).steps()).contains("Apply StatefulSet");
  }

  @Test
  void waitsWithoutAFailureIfEvenASmallPodCannotBeScheduled() {
    test.withPod(NO_ROOM).cluster.later(Duration.ofHours(1));
    test.reconcile();

    assertThat(test.steps()).isEmpty();
    assertThat(test.cluster.status().toString())
        .contains("Too many pods", "spec.lifecycle.preflight");
    assertThat(test.cluster.status().lastReconcileError()).isEmpty();
    assertThat(test.withPod(true).steps()).contains("Apply StatefulSet");
  }

  @Test
  void waitsUntilAQuotaAdmitsThePodInSomeSize() {
    test.rejecting(FailureReason.QUOTA_EXCEEDED, _ -> true).reconcile();

    assertThat(test.steps()).isEmpty();
    assertThat(test.cluster.status().toString())
        .contains("refused by admission", "spec.lifecycle.preflight");
    assertThat(test.withoutRejections().steps()).containsExactly("Apply Pod");
  }

  @Test
  void aKillUnderALoweredMemoryLimitIsNoFailureOfTheChange() {
    PreflightFixture limited =
        new PreflightFixture(
                "{podSpec: {aerospikeContainer: {resources: {limits: {memory: 8Gi}}}}}")
            .change(PreflightFixture.NEW_IMAGE);
    PodProblem killed = PodProblem.terminated("aerospike-server", "OOMKilled", 137, "");

    assertThat(limited.withPod(killed).preflights().getFirst().shortage()).isEmpty();

    limited
        .withoutPod()
        .rejecting(
            FailureReason.QUOTA_EXCEEDED,
            pod -> pod.quotaUsage("limits.memory").longValue() > 1L << 30);
    limited.withPod(killed).reconcile();

    assertThat(limited.cluster.status().toString()).contains("lower memory limit");
    assertThat(limited.cluster.status().lastReconcileError()).isEmpty();
  }

  @Test
  void anUntestedImageKeepsWaitingForRoomWhenPodsBreak() {
    test.withPod(NO_ROOM);

    for (String pod : test.cluster.podNames()) {
      test.cluster.pod(pod).down("CrashLoopBackOff");
      assertThat(test.steps()).doesNotContain("Apply StatefulSet");
    }
    test.reconcile();
    assertThat(test.cluster.status().problem(Reason.PREFLIGHT_HAS_NO_ROOM)).isPresent();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          podSpec: {aerospikeContainer: {resources: {limits: {memory: 9Gi}}}} | true
          podSpec: {nodeSelector: {pool: next}}                               | true
          podSpec: {aerospikeContainer: {resources: {limits: {memory: 7Gi}}}} | false
          podSpec: {sidecars: [{name: a, image: i}]}                          | false
          aerospikeConfig: {service: {proto-fd-max: 20000}}                   | false
          podSpec: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone}]}}} | false
          """)
  void aBrokenPodGetsAChangeWithoutRoomOnlyIfThereIsNothingNewToTest(
      String change, boolean passes) {
    PreflightFixture limited =
        new PreflightFixture(
            "{podSpec: {aerospikeContainer: {resources: {limits: {memory: 8Gi}}}}}");
    limited.change("{" + change + "}").rejecting(FailureReason.QUOTA_EXCEEDED, _ -> true);
    assertThat(limited.steps()).doesNotContain("Apply StatefulSet");

    limited
        .cluster
        .pod("demo-0-2")
        .restartContainer()
        .restartContainer()
        .server(ServerContainerState.RUNNING);

    assertThat(limited.steps().contains("Apply StatefulSet")).isEqualTo(passes);
  }

  @Test
  void theCorrectionOfASpecThatHasNeverServedDoesNotWaitForRoom() {
    test.cluster.withSpec(test.cluster.spec());
    test.cluster.addPod("demo-0-2", 0, TestCluster.KEY).down("CrashLoopBackOff");
    test.change("{image: \"aerospike:ce-8.1.2.1\"}").withPod(NO_ROOM);

    assertThat(test.steps()).contains("Apply StatefulSet");
    assertThat(warnings(test.reconcile()).toString())
        .contains("PreflightSkipped", "demo-0-2 cannot start", "Too many pods");
  }

  @Test
  void aNewRackThatCannotStartLetsNoUntestedChangeReachTheOtherRacks() {
    String grown = "{size: 4, rackConfig: {racks: [{id: 1}, {id: 2}]}%s}";
    PreflightFixture racks = new PreflightFixture("{size: 2, rackConfig: {racks: [{id: 1}]}}");
    racks.change(grown.formatted("")).cluster.withSpec(racks.cluster.spec());
    racks.cluster.addPod("demo-2-0", 2, TestCluster.KEY).down("CrashLoopBackOff");

    racks.change(grown.formatted(", image: \"aerospike:ce-8.1.2.1\"")).withPod(NO_ROOM);

    assertThat(racks.preflights().getFirst().shortage()).isPresent();
    assertThat(racks.preflights().getFirst().skipReason()).isEmpty();
  }

  @Test
  void aRolloutThatAnOutageInterruptsLetsNoUntestedChangeThrough() {
    test.cluster.withSpec(test.cluster.spec());
    test.cluster.addPod("demo-0-2", 0, TestCluster.KEY);
    StableClusterSnapshot stable =
        new StableClusterSnapshot(
            TestCluster.KEY,
            test.cluster.safety().uids(test.cluster.podNames()),
            test.cluster.now());
    test.cluster.operatorState(
        test.cluster.operatorState().withDisruption(state -> state.withStable(stable)));
    test.cluster.podNames().forEach(pod -> test.cluster.pod(pod).down("Error"));

    test.change("{image: \"aerospike:ce-8.1.2.1\"}").withPod(NO_ROOM);

    assertThat(test.steps()).doesNotContain("Apply StatefulSet");
  }

  @Test
  void anImageThatCannotBePulledIsReplacedWithoutRoom() {
    test.withPod(NO_ROOM)
        .cluster
        .pod("demo-0-2")
        .failing(NO_IMAGE)
        .server(ServerContainerState.ABSENT);
    assertThat(test.steps()).contains("Apply StatefulSet");

    test.withoutPod()
        .change("{aerospikeConfig: {service: {proto-fd-max: 20000}}}")
        .withPod(NO_ROOM);
    assertThat(test.steps()).doesNotContain("Apply StatefulSet");
  }

  @Test
  void reportsThatAClusterThatNeverFormedGetsNoPreflight() {
    test.cluster.podNames().forEach(pod -> test.cluster.pod(pod).down("CrashLoopBackOff"));
    test.cluster.status(ClusterStatus.NONE);

    assertThat(warnings(test.reconcile()).toString())
        .contains("PreflightSkipped", "has never formed");
  }

  @Test
  void skipsOnlyASidecarThatLacksItsHostVolume() {
    test.change(
        """
        {podSpec: {sidecars: [{name: a, image: i}, {name: b, image: i}]},
         storage: {volumes: [{name: v, source: {hostPath: {path: /run}},
           sidecars: [{containerName: a, path: /run}]}]}}
        """);

    ServerContainerState ready = ServerContainerState.READY;
    assertThat(test.withPod(PodProblem.terminated("a", "Error", 1, ""), ready).steps())
        .isNotEmpty();
    assertThat(test.withPod(PodProblem.terminated("b", "Error", 1, ""), ready).steps()).isEmpty();
  }

  @Test
  void skipsAnUnchangedSidecarThatCrashesOnlyAfterTheServerHasStarted() {
    PreflightFixture logs =
        new PreflightFixture("{podSpec: {sidecars: [{name: a, image: i}]}}")
            .change(PreflightFixture.NEW_IMAGE);
    PodProblem crash = PodProblem.terminated("a", "Error", 1, "");

    assertThat(logs.withPod(crash, ServerContainerState.RUNNING).steps()).isEmpty();
    assertThat(warnings(logs.reconcile())).isEmpty();
    assertThat(logs.withPod(crash, ServerContainerState.READY).steps())
        .contains("Apply StatefulSet");

    logs.change("{podSpec: {sidecars: [{name: a, image: other}]}}");
    assertThat(logs.withPod(crash, ServerContainerState.READY).steps()).isEmpty();
  }

  @Test
  void injectedContainerThatFailsDoesNotBlockTheChange() {
    PodProblem crash = PodProblem.terminated("mesh-proxy", "Error", 1, "");

    assertThat(test.withPod(crash, ServerContainerState.RUNNING).steps()).isEmpty();
    assertThat(test.withPod(crash, ServerContainerState.READY).steps())
        .contains("Apply StatefulSet");
  }

  @Test
  void waitsAndNamesTheWayOutIfOnlyStatefulSetsUseAMirror() {
    test.withMirroredStatefulSet().withPod(NO_IMAGE).withPodImage(test.cluster.spec().image());

    assertThat(test.steps()).isEmpty();
    assertThat(warnings(test.reconcile()).toString()).contains("absent:1");
    assertThat(Headline.lastResorts(test.cluster.status()))
        .containsExactly(LastResort.SKIP_PREFLIGHT);
  }

  @Test
  void waitsAndNamesTheWayOutIfTheServerLacksAFileOfItsHost() {
    test.change(
        "{storage: {volumes: [{name: v, source: {hostPath: {path: /dev/log}},"
            + " aerospike: {path: /dev/log}}]}}");
    PodProblem noSocket =
        PodProblem.terminated(
            "aerospike-server", "Error", 1, "CRITICAL (misc): can't connect to /dev/log: 111");

    assertThat(test.withPod(noSocket).steps()).isEmpty();
    assertThat(warnings(test.reconcile()).toString()).contains("/dev/log");
    assertThat(Headline.lastResorts(test.cluster.status()))
        .containsExactly(LastResort.SKIP_PREFLIGHT);
  }

  @Test
  void anInitContainerThatKeepsTheServerFromStartingLetsOnlyARepairThrough() {
    PodProblem crash = PodProblem.terminated("injected-init", "Error", 1, "");

    assertThat(test.withPod(crash, ServerContainerState.ABSENT).steps()).isEmpty();

    test.cluster.pod("demo-0-2").down("CrashLoopBackOff");
    assertThat(test.steps()).doesNotContain("Apply StatefulSet");

    test.cluster.pod("demo-0-2").failing(NO_IMAGE).server(ServerContainerState.ABSENT);
    assertThat(test.steps()).contains("Apply StatefulSet");
    assertThat(warnings(test.reconcile()).toString())
        .contains("PreflightSkipped", "demo-0-2 cannot start", "injected-init");
  }

  @Test
  void remedyDoesNotReferToTheDeletedPod() {
    test.change(
        "{circuitBreaker: {failureThreshold: 1}, podSpec: {sidecars: [{name: a, image: i}]}}");

    assertThat(warnings(test.withPod(PodProblem.terminated("a", "Error", 1, "")).reconcile()))
        .singleElement()
        .asString()
        .contains(REFERRAL)
        .doesNotContain("kubectl logs");
    assertThat(test.cluster.status().condition(ConditionType.STALLED).orElseThrow().message())
        .endsWith(REFERRAL);
    assertThat(Headline.lastResorts(test.cluster.status()))
        .containsExactly(LastResort.SKIP_PREFLIGHT);
  }

  private static List<ClusterEvent> warnings(ReconcileResult result) {
    return result.events().stream()
        .filter(event -> event.severity() == ClusterEvent.Severity.WARNING)
        .toList();
  }
}
