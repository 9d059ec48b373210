package io.acko.domain.policy.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.TestPod;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.AgentImage;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeptTemplateTest {
  private static final String IMAGE = "registry.example/acko:new";

  private final PreflightFixture fixture = new PreflightFixture("{}");

  /** Gives the StatefulSet a pod template without the agent, and with these init containers. */
  private JsonObject storeOlderTemplate(JsonObject... initContainers) {
    ObservedCluster observed = fixture.observed();
    ObservedObject set = observed.object(observed.names().statefulSet(0)).orElseThrow();
    JsonObject spec = set.body().map("spec");
    JsonObject podSpec =
        spec.map("template").map("spec").with("initContainers", JsonArray.of(initContainers));
    JsonObject template = spec.map("template").with("spec", podSpec);
    fixture.cluster.withObject(
        new ObservedObject(
            set.ref(),
            set.uid(),
            set.version(),
            set.owner(),
            false,
            set.body().with("spec", spec.with("template", template))));
    return template;
  }

  private ObservedCluster offered() {
    return fixture.observed().withOperatorImage(Optional.of(IMAGE));
  }

  private TestPod testPod() {
    return TestPod.named(AgentImage.testPods(offered(), IMAGE).getFirst().ref().name());
  }

  private static Rack rack(ObservedCluster observed) {
    return observed.spec().racks().getFirst();
  }

  private static Optional<JsonObject> kept(ObservedCluster observed) {
    return KeptTemplate.of(observed, rack(observed));
  }

  @Test
  void templateStaysUntilTheTestPodIsReady() {
    JsonObject template = storeOlderTemplate();

    assertThat(kept(offered())).contains(template);
    assertThat(kept(offered().withPreflightPods(List.of(testPod().ready(false).build()))))
        .contains(template);
    assertThat(kept(offered().withPreflightPods(List.of(testPod().ready(true).build())))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{size: 4}",
        "{podSpec: {nodeSelector: {disk: fast}}}",
        "{podSpec: {aerospikeContainer: {resources: {limits: {memory: 8Gi}}}}}"
      })
  void templateFollowsAnEditThatNoScriptDependsOn(String edit) {
    JsonObject template = storeOlderTemplate();
    fixture.change(edit);

    assertThat(kept(offered())).contains(template);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {PreflightFixture.NEW_IMAGE, "{podSpec: {sidecars: [{name: a, image: a}]}}"})
  void editOfTheContainersGetsTheAgent(String edit) {
    storeOlderTemplate();
    fixture.change(edit);

    assertThat(kept(offered())).isEmpty();
  }

  @Test
  void templateWhoseScriptIsLostIsNotKept() {
    String script = PodPaths.inConfigMap(PersistedKey.VOLUMES_SCRIPT.key());
    storeOlderTemplate(Doc.of("{name: volumes, command: [bash, \"%s\"]}".formatted(script)));

    assertThat(kept(offered())).isEmpty();
  }

  @Test
  void repairWaitsIfItWouldReplaceAWorkingTemplateWithAnImageThatCannotBePulled() {
    storeOlderTemplate();
    PodProblem noImage =
        PodProblem.waiting(ObjectNames.AGENT_CONTAINER, IMAGE, "ErrImagePull", "").orElseThrow();
    fixture.change(PreflightFixture.NEW_IMAGE);

    assertThat(KeptTemplate.wouldLoseWorkingTemplate(offered(), rack(offered()))).isFalse();

    fixture.withPod(noImage);

    assertThat(KeptTemplate.wouldLoseWorkingTemplate(offered(), rack(offered()))).isTrue();

    fixture.change("{}");

    assertThat(KeptTemplate.wouldLoseWorkingTemplate(offered(), rack(offered()))).isFalse();
  }
}
