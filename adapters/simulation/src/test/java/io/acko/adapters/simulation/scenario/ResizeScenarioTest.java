package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.domain.Doc;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ResizeNote;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Edits that a running pod can take restart nothing, and all others take the usual way. */
@SimulationTest
class ResizeScenarioTest {
  private static final Duration SETTLED = Duration.ofMinutes(3);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(/* seed= */ 7);
  private List<String> podsBefore = List.of();

  @BeforeEach
  void createCluster() {
    cluster.spec().pvcs(true).dynamicConfig(false);
    cluster.spec().override(cluster.spec().build().overlaidBy(Doc.of(memory("2Gi"))));
    cluster.create().awaitReady().writeRecords(50).advance(SETTLED);
    podsBefore = cluster.podUids();
  }

  private static String memory(String limit) {
    return "{podSpec: {aerospikeContainer: {resources: {limits: {memory: %s}}}}}".formatted(limit);
  }

  private void edit(String overlay) {
    cluster.edit(spec -> spec.override(spec.build().overlaidBy(Doc.of(overlay))));
  }

  @Test
  void moreMemoryReachesOnePodAtATimeWithoutARestart() {
    edit(memory("3Gi"));
    cluster.await(
        () -> {
          assertThat(resizing()).hasSizeLessThan(2);
          return cluster.events("PodResized").size() == 3;
        });

    assertAppliedInPlace("3Gi");
    assertThat(cluster.isTrue(ConditionType.REVISION_PENDING)).isFalse();
  }

  @Test
  void resizeSurvivesALongStopOfTheOperatorAndASecondEdit() {
    edit(memory("3Gi"));
    cluster.await(() -> !resizing().isEmpty()).stopOperator().advance(SETTLED).startOperator();
    cluster.await(() -> cluster.events("PodResized").size() == 1);

    edit(memory("4Gi"));

    assertAppliedInPlace("4Gi");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{podSpec: {aerospikeContainer: {resources: {limits: {memory: 2048Mi}}}}}",
        "{podSpec: {tolerations: [], affinity: {}, securityContext: {}}}",
        "{aerospikeConfig: {mod-lua: {}}}",
        "{podSpec: {aerospikeContainer: {resources: {requests: {cpu: 900m}}}}, enableDynamicConfigUpdate: true, aerospikeConfig: {service: {proto-fd-max: 16000}}}"
      })
  void editThatARunningPodCanTakeRestartsNothing(String overlay) {
    edit(overlay);

    assertAppliedInPlace("2Gi");
  }

  @Test
  void lessMemoryRestartsThePodsAndSaysWhy() {
    edit(memory("1536Mi"));

    assertRestartsBecause("less memory", "1536Mi");
  }

  @Test
  void refusalOfTheApiServerLeadsToARestartAndIsNoFailure() {
    cluster
        .env()
        .kubernetes()
        .store()
        .admit(
            (_, key, object) ->
                key.kind().equals(Kinds.POD)
                        && object.at("metadata", "annotations", ResizeNote.ANNOTATION).isPresent()
                        && !limitOf(object).equals("2Gi")
                    ? Optional.of(
                        WriteResponse.Rejected.because(403, "Forbidden", "no resizes here"))
                    : Optional.empty());

    edit(memory("3Gi"));

    assertRestartsBecause("no resizes here", "3Gi");
    assertThat(cluster.events("ReconcileError")).isEmpty();
  }

  @Test
  void fullMachineLeadsToARestart() {
    fillMachines();

    edit(memory("3Gi"));

    assertRestartsBecause("Deferred: Node didn't have enough resource", "3Gi");
  }

  @Test
  void revertOfAResizeThatWaitsRestartsNothing() {
    fillMachines();
    edit(memory("3Gi"));
    cluster.await(() -> cluster.status().phaseReason().contains("Deferred"));

    edit(memory("2Gi"));

    assertAppliedInPlace("2Gi");
  }

  private void fillMachines() {
    cluster
        .env()
        .user()
        .pods()
        .forEach(
            pod -> cluster.env().kubernetes().setCapacity(pod.pod().node(), NodeCapacity.ONE_POD));
  }

  private void assertAppliedInPlace(String limit) {
    assertApplied(limit);
    assertThat(cluster.podUids()).isEqualTo(podsBefore);
  }

  private void assertRestartsBecause(String cause, String limit) {
    cluster.await(() -> cluster.status().problem(Reason.RESIZE_NEEDS_RESTART).isPresent());
    assertThat(cluster.status().problem(Reason.RESIZE_NEEDS_RESTART).orElseThrow().message())
        .contains(cause);
    assertApplied(limit);
    assertThat(cluster.podUids()).doesNotContainAnyElementsOf(podsBefore);
    assertThat(cluster.events("PodResized")).isEmpty();
  }

  private void assertApplied(String limit) {
    cluster.advance(SETTLED).awaitReady();
    assertThat(cluster.env().user().pods())
        .allMatch(pod -> limitOf(pod.body()).equals(limit) && pod.pod().resize().isEmpty());
    assertThat(resizing()).isEmpty();
    assertThat(cluster.status().problem(Reason.RESIZE_NEEDS_RESTART)).isEmpty();
    assertThat(cluster.records().lost()).isZero();
  }

  private List<String> resizing() {
    return cluster.env().user().pods().stream()
        .filter(pod -> pod.annotation(ResizeNote.ANNOTATION).isPresent())
        .map(pod -> pod.key().name())
        .toList();
  }

  private static String limitOf(JsonObject pod) {
    return pod.objects("spec", "containers")
        .findFirst()
        .orElseThrow()
        .text("resources", "limits", "memory")
        .orElse("");
  }
}
