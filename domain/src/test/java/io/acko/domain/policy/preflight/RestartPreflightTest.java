package io.acko.domain.policy.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.TestPod;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.status.Reason;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Unless a test edits the spec, the user has only requested a restart of all pods. */
class RestartPreflightTest {
  private static final String POD = "demo-0-2";
  private static final String OPERATION = "{operations: [{kind: PodRestart, id: one}]}";
  private static final String SECRET =
      "{storage: {volumes: [{name: keys, source: {secret: {secretName: keys}}, aerospike: {path: /keys}}]}}";
  private static final DisruptionRequest RESTART =
      DisruptionRequest.restart(List.of(POD), RestartReason.MANUAL_RESTART);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                                                                           | false
          {podSpec: {sidecars: [{name: a, image: b, env: [{name: A, value: b}]}]}}                     | false
          {podSpec: {sidecars: [{name: a, image: b, envFrom: [{configMapRef: {name: c}}]}]}}           | true
          {podSpec: {initContainers: [{name: a, image: b, env: [{name: A, valueFrom: {secretKeyRef: {name: c, key: d}}}]}]}} | true
          """)
  void runsOnlyIfThePodNeedsAnObjectOfTheUser(String fields, boolean runs) {
    assertThat(result(restarting(fields).context()).isPresent()).isEqualTo(runs);
  }

  @Test
  void repairsAndAClusterWithoutPreflightDoNotWait() {
    DisruptionRequest repair = DisruptionRequest.repair(POD, RestartReason.MANUAL_RESTART);
    assertThat(RestartPreflight.untilPassed(restarting(SECRET).context(), repair, "")).isEmpty();

    String switchedOff = "{lifecycle: {preflight: false}, " + SECRET.substring(1);
    assertThat(result(restarting(switchedOff).context())).isEmpty();
  }

  @ParameterizedTest(name = "{0} {1} after {2} minutes")
  @CsvSource({
    "READY, , 1,",
    "RUNNING, , 1, PREFLIGHT_RUNNING",
    "RUNNING, , 5,",
    "ABSENT, , 1, PREFLIGHT_RUNNING",
    "ABSENT, , 4, SUCCESSOR_CANNOT_START",
    "ABSENT, , 8, SUCCESSOR_CANNOT_START",
    "READY, CreateContainerConfigError, 1, SUCCESSOR_CANNOT_START",
    "ABSENT, ErrImagePull, 1,",
    "READY, , 9, PREFLIGHT_RUNNING"
  })
  void waitsOnlyForASecretOrConfigMap(
      ServerContainerState server, String waiting, int minutes, Reason expected) {
    TestCluster cluster = restarting(SECRET);
    ObservedPod pod = preflightPod(cluster, server, waiting);
    cluster.later(Duration.ofMinutes(minutes));
    ReconcileContext context =
        new ReconcileContext(cluster.observed().withPreflightPods(List.of(pod)), cluster.now());

    assertThat(result(context).map(wait -> ((PolicyResult.Wait) wait).reason().reason()))
        .isEqualTo(Optional.ofNullable(expected));
    assertThat(new PreflightCleanupPolicy().evaluate(context) instanceof PolicyResult.Apply)
        .as("the preflight pod is deleted")
        .isEqualTo(minutes >= 9);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                                                    | false
          {image: "aerospike:ce-8.1.2.0"}                                       | true
          {podSpec: {aerospikeContainer: {resources: {requests: {memory: 9Gi}}}}} | false
          """)
  void testsAnOutdatedPodAgainUnlessThatNeedsAFullSizePod(String edit, boolean runs) {
    ClusterSpec spec = ClusterSpec.read(TestCluster.spec(3).document().overlaidBy(Doc.of(SECRET)));
    TestCluster cluster = TestCluster.stable(spec);
    cluster.status(cluster.status().withAppliedSpec(spec.document()));
    cluster.withSpec(ClusterSpec.read(spec.document().overlaidBy(Doc.of(edit))));

    assertThat(result(cluster.context()).isPresent()).isEqualTo(runs);
  }

  @Test
  void goesAheadIfTheApiServerRefusesThePreflightPod() {
    TestCluster cluster = restarting(SECRET);
    ObservedCluster observed = cluster.observed();
    Map<String, Failure> rejections = new TreeMap<>();
    Preflight.ofRack(observed, Rack.IMPLICIT, cluster.cache())
        .sizes()
        .inOrder()
        .forEach(
            pod ->
                rejections.put(
                    pod.ref().name(), new Failure.Rejected(FailureReason.WEBHOOK_DENIED, "no")));

    assertThat(
            result(
                new ReconcileContext(observed.withPreflightRejections(rejections), cluster.now())))
        .isEmpty();
  }

  private static TestCluster restarting(String fields) {
    ClusterSpec spec = ClusterSpec.read(TestCluster.spec(3).document().overlaidBy(Doc.of(fields)));
    TestCluster cluster = TestCluster.stable(spec);
    cluster.status(cluster.status().withAppliedSpec(spec.document()));
    cluster.withSpec(ClusterSpec.read(spec.document().overlaidBy(Doc.of(OPERATION))));
    return cluster;
  }

  private static ObservedPod preflightPod(
      TestCluster cluster, ServerContainerState server, String waiting) {
    PolicyResult.Apply creation = (PolicyResult.Apply) result(cluster.context()).orElseThrow();
    Optional<PodProblem> problem =
        Optional.ofNullable(waiting).flatMap(reason -> PodProblem.waiting("a", "b", reason, ""));
    Optional<String> none = Optional.empty();
    return TestPod.named(creation.steps().getFirst().target().name())
        .readiness(
            new ObservedPod.Readiness(
                false, Optional.of(cluster.now()), false, false, false, false))
        .creationTime(Optional.of(cluster.now()))
        .network(
            new ObservedPod.Network(
                Optional.of("node"), none, none, 3000, Optional.empty(), false, none))
        .containers(
            new ObservedPod.Containers(
                server,
                problem,
                none,
                Optional.empty(),
                false,
                true,
                true,
                true,
                /* restarts= */ 0))
        .build();
  }

  private static Optional<PolicyResult> result(ReconcileContext context) {
    return RestartPreflight.untilPassed(context, RESTART, "The restart");
  }
}
