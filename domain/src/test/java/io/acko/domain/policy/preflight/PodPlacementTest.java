package io.acko.domain.policy.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.SchedulingFacts;
import io.acko.domain.observation.SchedulingRoom;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Judges the successor of demo-0-0. All three pods run on the Kubernetes node a, and the node b is
 * cordoned. Each node has 16Gi.
 */
class PodPlacementTest {
  private static final String POD = "demo-0-0";
  private static final String MEMORY =
      "{podSpec: {multiPodPerHost: true, aerospikeContainer: {resources: {requests: {memory: %s}}}}}";
  private static final String SPREAD =
      """
      {podSpec: {multiPodPerHost: true, topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone,
        whenUnsatisfiable: DoNotSchedule,
        labelSelector: {matchLabels: {app.kubernetes.io/instance: demo}}}]}}
      """;

  @Test
  void expectsAdmissionToLowerTheRequestsAgain() {
    PreflightFixture test = new PreflightFixture(MEMORY.formatted("10Gi"));

    assertThat(obstacle(test, requesting("4Gi"), "west")).isEmpty();

    PreflightFixture upgraded = new PreflightFixture(MEMORY.formatted("10Gi"));
    upgraded.change(PreflightFixture.NEW_IMAGE).cluster.withSpec(upgraded.cluster.spec());

    assertThat(obstacle(upgraded, requesting("4Gi"), "west")).isEmpty();
  }

  @Test
  void needsRoomForRequestsThatTheSpecHasRaised() {
    PreflightFixture test = new PreflightFixture(MEMORY.formatted("4Gi"));
    PreflightFixture raised = new PreflightFixture(MEMORY.formatted("10Gi"));
    test.cluster.withObject(statefulSet(raised.observed()).object());

    assertThat(obstacle(test, requesting("4Gi"), "west").orElseThrow()).contains("has room for");
  }

  @Test
  void aZoneThatWasAddedKeepsThePodFromItsOwnNode() {
    PreflightFixture test = new PreflightFixture(SPREAD);

    assertThat(obstacle(test, JsonObject.EMPTY, "west")).isEmpty();
    assertThat(obstacle(test, JsonObject.EMPTY, "east").orElseThrow())
        .contains("spread constraint on zone");
  }

  @Test
  void aSelectorThatAdmissionAddsMayExcludeTheOtherZone() {
    PreflightFixture test = new PreflightFixture(SPREAD);

    assertThat(obstacle(test, Doc.of("{nodeSelector: {zone: west}}"), "east")).isEmpty();
  }

  @Test
  void podThatWasScheduledAfterTheObservationIsCountedOnce() {
    PreflightFixture test = new PreflightFixture(MEMORY.formatted("4Gi"));
    test.cluster.podNames().forEach(pod -> test.cluster.pod(pod).on("a"));
    ObservedCluster observed = test.cluster.withKubernetesNodes(Set.of("a"), Map.of()).observed();
    JsonObject spec = statefulSet(observed).object().body().map("spec").map("template").map("spec");
    String namespace = observed.resource().key().namespace();
    List<JsonObject> pods =
        IntStream.range(0, 4)
            .mapToObj(
                i -> Doc.of("{metadata: {name: demo-0-%d, namespace: %s}}".formatted(i, namespace)))
            .map(pod -> pod.with("spec", spec))
            .toList();
    SchedulingFacts facts =
        new SchedulingFacts(
            List.of(node("a", "west")), Map.of(), Map.of("a", pods), Set.of(), List.of());
    UnwatchedResources read =
        new UnwatchedResources(
            new TreeMap<>(),
            observed.unwatched().schedulableNodes(),
            new TreeMap<>(),
            Map.of(),
            new Reading.Unknown<>("not queried"),
            new TreeMap<>(),
            new TreeMap<>(),
            Optional.of(new Reading.Known<>(facts)));

    SchedulingRoom room =
        SchedulingRoomSurvey.NONE.after(observed, read, test.cluster.now()).room();

    assertThat(room.missingNodes(4)).isZero();
    assertThat(room.missingNodes(5)).isOne();
  }

  private static JsonObject requesting(String memory) {
    JsonObject container = Doc.of("{resources: {requests: {memory: %s}}}".formatted(memory));
    return JsonObject.of("containers", JsonArray.of(container))
        .with("initContainers", JsonArray.of(container));
  }

  /** The running pods differ from the template by {@code mutation}. */
  private static Optional<String> obstacle(
      PreflightFixture test, JsonObject mutation, String zoneOfB) {
    test.cluster.podNames().forEach(pod -> test.cluster.pod(pod).on("a"));
    test.cluster.withKubernetesNodes(Set.of("a"), Map.of());
    ObservedCluster observed = test.observed();
    RackStatefulSet set = statefulSet(observed);
    JsonObject spec = set.object().body().map("spec").map("template").map("spec");
    String namespace = observed.resource().key().namespace();
    List<JsonObject> pods =
        test.cluster.podNames().stream()
            .map(name -> Doc.of("{metadata: {name: %s, namespace: %s}}".formatted(name, namespace)))
            .map(pod -> pod.with("spec", spec.overlaidBy(mutation)))
            .toList();
    List<JsonObject> nodes = List.of(node("a", "west"), node("b", zoneOfB));
    SchedulingFacts facts =
        new SchedulingFacts(nodes, Map.of(), Map.of("a", pods), Set.of(), List.of());
    return PodPlacement.ofSuccessor(observed, facts, set, POD).obstacle();
  }

  private static RackStatefulSet statefulSet(ObservedCluster observed) {
    return RackTopology.of(observed).forPod(POD).orElseThrow();
  }

  private static JsonObject node(String name, String zone) {
    return Doc.of(
        "{metadata: {name: %s, labels: {zone: %s}}, status: {allocatable: {pods: 110, cpu: 4, memory: 16Gi}}}"
            .formatted(name, zone));
  }
}
