package io.acko.domain.policy.resize;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.manifest.PodShape;
import io.acko.domain.observation.ContainerSize;
import io.acko.domain.observation.PodSize;
import io.acko.domain.observation.ResizeNote;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.DynamicConfigPlan;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InPlaceChangeTest extends ResizeFixture {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{limits: {memory: 2Gi}}            | {limits: {memory: 3Gi}}                     |",
        "{limits: {memory: 2Gi}}            | {limits: {memory: 2Gi, cpu: 2}}             | its QoS class",
        "{limits: {memory: 2Gi}}            | {limits: {memory: 1Gi}}                     | less memory",
        "{requests: {memory: 2Gi}}          | {requests: {memory: 2Gi}, limits: {memory: 9Gi}} | less memory",
        "{limits: {memory: 2Gi}}            | {requests: {memory: 2Gi}}                   | cannot remove limits.memory",
        "{limits: {memory: 2Gi, cpu: 500m}} | {limits: {memory: 2Gi, cpu: 300m}}          |",
        "{limits: {memory: 2Gi, cpu: 500m}} | {limits: {memory: 2Gi, cpu: 1}}             | exclusive CPUs",
        "{limits: {memory: 2Gi, cpu: 2}}    | {limits: {memory: 2Gi, cpu: 2500m}}         | exclusive CPUs",
        "{limits: {memory: 2Gi, cpu: 2}}    | {limits: {memory: 4Gi, cpu: 2}}             |",
        "{limits: {memory: 2Gi, cpu: 2}}    | {limits: {memory: 4Gi, cpu: 2}, requests: {memory: 2Gi}} | its QoS class",
        "{requests: {memory: 1Gi, cpu: 1}}  | {requests: {memory: 1Gi, cpu: 2}}           |"
      })
  void namesWhatARunningPodCannotTake(String before, String after, @Nullable String obstacle) {
    cluster = running(before).withSpec(spec(after, "{}"));
    // The operator's default request is part of the pod.
    String inPod =
        JsonPrinter.print(
            PodShape.of(cluster.observed(), spec(before, "{}"), Rack.IMPLICIT)
                .sizes()
                .values()
                .iterator()
                .next()
                .resources());
    cluster.pod(FIRST).sized(size(inPod, inPod, "", Optional.empty()));

    Optional<String> found = change().orElseThrow().obstacle();

    assertThat(found.isPresent()).as("%s", found).isEqualTo(obstacle != null);
    found.ifPresent(text -> assertThat(text).contains(obstacle));
  }

  @ParameterizedTest
  @CsvSource({"600m, true", "400m, false"})
  void onlyLessCpuFollowsACanary(String cpu, boolean avoidsRestart) {
    cluster.withSpec(spec(SMALL.replace("500m", cpu), "{lifecycle: {canary: true}}"));

    assertThat(change().orElseThrow().avoidsRestart()).isEqualTo(avoidsRestart);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{containers: [{name: aerospike-server}]} | [] | reports no resources",
        "{containers: [{name: aerospike-server, resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]}]}"
            + " | [{name: aerospike-server, resources: {limits: {memory: 2Gi}}}] | resizePolicy"
      })
  void kubeletMustBeAbleToResizeTheContainer(String spec, String statuses, String obstacle) {
    cluster.withSpec(spec(LARGE, "{}"));
    cluster
        .pod(FIRST)
        .sized(
            PodSize.read(
                Doc.of("{spec: %s, status: {containerStatuses: %s}}".formatted(spec, statuses))));

    assertThat(change().orElseThrow().obstacle().orElseThrow()).contains(obstacle);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{image: aerospike:ce-8.1.2.0}",
        "{podSpec: {nodeSelector: {disk: fast}}}",
        "{podSpec: {securityContext: {runAsNonRoot: true}}}",
        "{podSpec: {aerospikeContainer: {resources: {limits: {ephemeral-storage: 9Gi}}}}}",
        "{aerospikeNetworkPolicy: {alternateAccessType: hostInternal}}"
      })
  void anyOtherDifferenceNeedsARestart(String edit) {
    cluster.withSpec(spec(LARGE, edit));

    assertThat(change()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "true, true, 29, 1,",
    "true, true, 30, 1, Deferred: no room",
    "true, false, 119, 1,",
    "true, false, 120, 1, within two minutes",
    "false, false, 600, 2,",
    "false, false, 29, 3,",
    "false, false, 30, 3, 3 attempts"
  })
  void waitsALimitedTimeForTheKubelet(
      boolean isRequested,
      boolean isDeferred,
      int seconds,
      int attempt,
      @Nullable String obstacle) {
    cluster.withSpec(spec(LARGE, "{}"));
    cluster
        .pod(FIRST)
        .sized(
            size(
                isRequested ? LARGE : SMALL,
                SMALL,
                isDeferred ? DEFERRED : "",
                Optional.of(note(seconds, attempt))));

    InPlaceChange change = change().orElseThrow();

    assertThat(change.isInEffect()).isFalse();
    assertThat(change.avoidsRestart()).isEqualTo(obstacle == null);
    change.obstacle().ifPresent(text -> assertThat(text).contains(obstacle));
  }

  @ParameterizedTest
  @CsvSource({"false, true", "true, false"})
  void revertAvoidsARestartUnlessTheRaiseIsInEffect(boolean isRaised, boolean avoidsRestart) {
    ResizeNote earlier = abandoned(LARGE);
    cluster.pod(FIRST).sized(size(LARGE, isRaised ? LARGE : SMALL, "", Optional.of(earlier)));

    assertThat(cluster.safety().revisions().isCurrent(FIRST)).isFalse();
    assertThat(change().orElseThrow().avoidsRestart()).isEqualTo(avoidsRestart);
  }

  private ResizeNote abandoned(String resources) {
    Map<String, ContainerSize> touched =
        Map.of(ObjectNames.SERVER_CONTAINER, ContainerSize.read(Doc.of(resources)));
    return new ResizeNote("other", cluster.now(), 1, touched, Optional.empty());
  }

  @Test
  void secondEditAlsoSetsBackWhatOnlyTheFirstHasChanged() {
    String first = LARGE.replace("500m", "900m");
    cluster.withSpec(spec(LARGE, "{}"));
    cluster.pod(FIRST).sized(size(first, first, "", Optional.of(abandoned(first))));

    ResizeNote next = ResizeNote.read(((WriteStep.Annotate) stepsOnPods().getFirst()).value());
    cluster.pod(FIRST).sized(size(first, first, "", Optional.of(next)));

    assertThat(change().orElseThrow().isInEffect()).isFalse();
    assertThat(change().orElseThrow().describe()).contains("requests.cpu 500m");
  }

  @Test
  void limitFromALimitRangeDoesNotCountAsRemoved() {
    String withDefault = "{requests: {cpu: 500m}, limits: {cpu: 4, memory: %s}}";
    cluster
        .pod(FIRST)
        .sized(
            size(
                withDefault.formatted("3Gi"),
                withDefault.formatted("2Gi"),
                DEFERRED,
                Optional.of(abandoned("{limits: {memory: 3Gi}}"))));

    assertThat(change().orElseThrow().avoidsRestart()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"599, false", "600, true"})
  void refusedResizeIsTriedAgainIfThePodIsStillThere(int seconds, boolean avoidsRestart) {
    cluster.withSpec(spec(LARGE, "{}"));
    cluster.pod(FIRST).sized(size(SMALL, SMALL, "", Optional.of(note(seconds, 3).refused("no"))));

    assertThat(change().orElseThrow().avoidsRestart()).isEqualTo(avoidsRestart);
  }

  @Test
  void emptySectionDoesNotReplaceAPodThatLoadsItsRecords() {
    cluster.withSpec(spec(SMALL, "{aerospikeConfig: {mod-lua: {}}}"));
    cluster.pod(FIRST).server(ServerContainerState.RUNNING).unreachable();

    assertThat(DynamicConfigPlan.podsWithoutRestart(cluster.observed()))
        .containsExactlyInAnyOrderElementsOf(cluster.podNames());
  }

  @ParameterizedTest
  @CsvSource({
    "FORBIDDEN, true",
    "NOT_FOUND, true",
    "QUOTA_EXCEEDED, false",
    "API_SERVER_ERROR, false"
  })
  void refusalIsNotedOnThePod(FailureReason reason, boolean isRefusal) {
    cluster.withSpec(spec(LARGE, "{}"));
    cluster.pod(FIRST).sized(size(SMALL, SMALL, "", Optional.of(note(1, 1))));

    Optional<WriteStep> fallback =
        stepsOnPods()
            .getFirst()
            .fallback(new StepOutcome.Failed(new Failure.Rejected(reason, "no")));

    Optional<ResizeNote> noted =
        fallback.map(step -> ResizeNote.read(((WriteStep.Annotate) step).value()));
    cluster.pod(FIRST).sized(size(SMALL, SMALL, "", noted));
    assertThat(change().orElseThrow().obstacle())
        .isEqualTo(Optional.of("the API server refused the resize: no").filter(_ -> isRefusal));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3 | {}                                                     | true",
        "2 | {}                                                     | false",
        "2 | {enableDynamicConfigUpdate: true}                      | true",
        "3 | {enableDynamicConfigUpdate: false}                     | false",
        "3 | {lifecycle: {canary: true}}                            | false",
        "3 | {maintenanceWindows: [{start: 22:00, duration: 4h}]} | false"
      })
  void onlyANewClusterUpdatesDynamicallyByDefault(int defaults, String spec, boolean expected) {
    assertThat(
            ClusterSpec.read(Doc.of(spec))
                .updatesDynamically(new ClusterDefaults("demo", defaults)))
        .isEqualTo(expected);
  }
}
