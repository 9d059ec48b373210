package io.acko.domain.policy.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.TestPod;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.AgentImage;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.Manifest;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ObjectNames;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentImageTrialTest {
  private static final String IMAGE = "registry.example/acko:new";
  private static final Optional<String> NONE = Optional.empty();
  private static final ObservedPod.Network ON_A_NODE =
      new ObservedPod.Network(Optional.of("node"), NONE, NONE, 3000, Optional.empty(), false, NONE);

  private final PreflightFixture fixture = new PreflightFixture("{}");

  private ObservedCluster offered() {
    return fixture.cluster.observed().withOperatorImage(Optional.of(IMAGE));
  }

  private static AgentImageTrial trial(ObservedCluster observed) {
    return AgentImageTrial.of(observed).orElseThrow();
  }

  private ObservedCluster withTestPod(String image, boolean isReady) {
    String name = AgentImage.testPods(offered(), image).getFirst().ref().name();
    return offered()
        .withPreflightPods(
            List.of(
                TestPod.named(name)
                    .ready(isReady)
                    .network(ON_A_NODE)
                    .creationTime(Optional.of(fixture.cluster.now()))
                    .build()));
  }

  private List<String> created(ObservedCluster observed) {
    PolicyResult result =
        AgentImageTrial.createPod(new ReconcileContext(observed, fixture.cluster.now()));
    return result instanceof PolicyResult.Apply apply
        ? apply.steps().stream().map(step -> step.target().name()).toList()
        : List.of();
  }

  @Test
  void newClusterTakesTheImageAtOnce() {
    ObservedCluster fresh = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    assertThat(AgentImage.of(fresh.withOperatorImage(Optional.of(IMAGE)))).contains(IMAGE);
    assertThat(AgentImage.of(fresh)).isEmpty();
  }

  @Test
  void existingClusterTakesOnlyAnImageWhoseOwnTestPodIsReady() {
    assertThat(AgentImage.of(offered())).isEmpty();
    assertThat(AgentImage.of(withTestPod(IMAGE, /* isReady= */ false))).isEmpty();
    assertThat(AgentImage.of(withTestPod("acko:other", /* isReady= */ true))).isEmpty();
    assertThat(AgentImage.of(withTestPod(IMAGE, /* isReady= */ true))).contains(IMAGE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # server's limit | sidecar's limit | installer's limit | its request
                           |                 |                   |
          100Mi            |                 | 612Mi             | 100Mi
                           | 100Mi           | 612Mi             | 0
          1Gi              | 1M              | 1537Mi            | 1Gi
          """)
  void copyTakesNothingFromALimitForEphemeralStorage(
      String server, String sidecar, String limit, String request) {
    PreflightFixture limited =
        new PreflightFixture(
            "{podSpec: {aerospikeContainer: {%s}, sidecars: [{name: a, image: a, %s}]}}"
                .formatted(storageLimit(server), storageLimit(sidecar)));

    JsonObject spec =
        AgentImage.testPods(limited.cluster.observed(), IMAGE).getFirst().body().map("spec");

    JsonObject resources = spec.list("initContainers").maps().getFirst().map("resources");
    assertThat(resources.text("limits", "ephemeral-storage")).isEqualTo(Optional.ofNullable(limit));
    assertThat(resources.text("requests", "ephemeral-storage"))
        .isEqualTo(Optional.ofNullable(request));
  }

  private static String storageLimit(String limit) {
    return limit == null
        ? "resources: {}"
        : "resources: {limits: {\"ephemeral-storage\": \"" + limit + "\"}}";
  }

  @Test
  void testWaitsForTheEndOfAChange() {
    assertThat(created(offered())).hasSize(1);
    fixture.change(PreflightFixture.NEW_IMAGE);
    assertThat(created(offered())).isEmpty();
  }

  @Test
  void testLeavesTheRoomOfAMissingPod() {
    fixture.cluster.without(fixture.cluster.podNames().getLast());

    assertThat(AgentImageTrial.of(withTestPod(IMAGE, /* isReady= */ false))).isEmpty();
  }

  @Test
  void limitFromAdmissionFailsTheTest() {
    ObservedPod pod = withTestPod(IMAGE, /* isReady= */ true).preflight().pods().getFirst();
    ObservedPod.Containers limited =
        new ObservedPod.Containers(
            pod.server(),
            Optional.empty(),
            NONE,
            Optional.empty(),
            false,
            true,
            true,
            /* hasRoomForAgent= */ false,
            0);
    ObservedCluster observed =
        offered().withPreflightPods(List.of(TestPod.from(pod).containers(limited).build()));

    assertThat(AgentImage.of(observed)).isEmpty();
    assertThat(trial(observed).obstacle().orElse("")).contains("512Mi of ephemeral-storage");
  }

  @ParameterizedTest
  @CsvSource({"registry.example/acko:new, Always", "acko:new, IfNotPresent"})
  void testPodPullsTheImageAlthoughItsNodeHasIt(String image, String policy) {
    JsonObject spec = AgentImage.testPods(offered(), image).getFirst().body().map("spec");

    assertThat(spec.list("initContainers").maps().getFirst().text("imagePullPolicy"))
        .contains(policy);
  }

  @Test
  void testPodRunsNoContainerOfTheUser() {
    PreflightFixture withSidecar =
        new PreflightFixture(
            "{podSpec: {sidecars: [{name: a, image: a}], initContainers: [{name: b, image: b}]}}");
    JsonObject spec =
        AgentImage.testPods(withSidecar.cluster.observed(), IMAGE).getFirst().body().map("spec");
    assertThat(
            Stream.of("initContainers", "containers")
                .flatMap(spec::objects)
                .map(one -> one.text("name").orElse("")))
        .startsWith(ObjectNames.AGENT_CONTAINER)
        .endsWith(ObjectNames.SERVER_CONTAINER)
        .doesNotContain("a", "b");
  }

  @Test
  void refusedSizeGivesWayToTheNextAndTheLastRefusalIsReported() {
    ObservedCluster observed = offered();
    for (Manifest size : trial(observed).sizes()) {
      assertThat(created(observed)).containsExactly(size.ref().name());
      assertThat(trial(observed).obstacle()).isEmpty();
      Failure refusal = new Failure.Rejected(FailureReason.WEBHOOK_DENIED, "unknown registry");
      observed = observed.withPreflightRejections(Map.of(size.ref().name(), refusal));
    }
    assertThat(created(observed)).isEmpty();
    assertThat(trial(observed).obstacle().orElse("")).contains("unknown registry");
  }

  @Test
  void podThatDoesNotBecomeReadyIsReplacedAfterTenMinutes() {
    ObservedCluster observed = withTestPod(IMAGE, /* isReady= */ false);
    Instant created = fixture.cluster.now();
    assertThat(created(observed)).isEmpty();
    assertThat(trial(observed).podsToKeep(created.plusSeconds(600))).hasSize(1);
    assertThat(trial(observed).podsToKeep(created.plusSeconds(601))).isEmpty();
  }
}
