package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An existing cluster gets the operator's image only after a test, and never by a restart. */
@SimulationTest
class AgentImageScenarioTest {
  private static final String POD = "demo-0-1";
  private static final String OLD = "acko:old";
  private static final String NEW = "acko:new";
  private static final String UNPULLABLE = StoredObject.EMPTY_REGISTRY + "acko:new";
  private static final String SCRIPTS = "";
  private static final String STORED = "the script of an earlier release";
  private static final Duration SETTLED = Duration.ofMinutes(3);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(/* seed= */ 3);
  private boolean createsOlderPods;

  @Test
  void newClusterRunsTheAgentWithoutATest() {
    create(NEW);

    assertThat(imageOf(pod())).isEqualTo(NEW);
    assertThat(cluster.timeline()).noneMatch(line -> line.contains("preflight-"));
  }

  @ParameterizedTest
  @ValueSource(strings = {SCRIPTS, OLD})
  void upgradeChangesTheTemplateAndRestartsNothing(String before) {
    create(before);
    List<String> uids = cluster.podUids();

    restartOperatorWith(NEW);

    assertThat(templateImage()).isEqualTo(NEW);
    assertThat(cluster.podUids()).isEqualTo(uids);
    assertThat(cluster.isTrue(ConditionType.REVISION_PENDING)).isTrue();
    assertThat(testPods()).isEmpty();

    cluster.crashPod("demo-0-0").advance(SETTLED).deletePod(POD).advance(SETTLED).awaitReady();
    assertThat(imageOf(pod())).isEqualTo(NEW);
    assertRecordsAreUnchanged();
  }

  @ParameterizedTest
  @ValueSource(strings = {SCRIPTS, OLD})
  void clusterKeepsItsTemplateWhileTheImageCannotBePulled(String before) {
    create(before);

    restartOperatorWith(UNPULLABLE);

    assertThat(problem().map(Problem::message).orElse("")).contains(UNPULLABLE, "ImagePullBackOff");
    long writes = cluster.apiWrites();
    assertThat(cluster.advance(Duration.ofMinutes(30)).apiWrites()).isEqualTo(writes);

    List<String> uids = cluster.podUids();
    cluster.edit(spec -> spec.dynamicConfig(true).protoFdMax(20_000)).advance(SETTLED);
    cluster.awaitReady();
    assertThat(cluster.podUids()).isEqualTo(uids);
    cluster.edit(spec -> spec.size(4)).advance(SETTLED).awaitReady();
    cluster.deletePod(POD).advance(SETTLED).awaitReady().advance(SETTLED);

    assertThat(templateImage()).isEqualTo(before);
    assertThat(imageOf(pod())).isEqualTo(before);
    assertThat(cluster.records().lost()).isZero();

    restartOperatorWith(NEW);
    assertThat(templateImage()).isEqualTo(NEW);
    assertThat(problem()).isEmpty();
    assertThat(testPods()).isEmpty();
  }

  @Test
  void earlierAgentImageServesForEditsAndForADeletedStatefulSet() {
    create(OLD);
    restartOperatorWith(UNPULLABLE);

    cluster.edit(spec -> spec.pullSecret("other")).advance(SETTLED).awaitReady();
    cluster.env().user().delete(Kinds.STATEFUL_SET, "demo-0");
    cluster.advance(SETTLED).awaitReady();

    assertThat(imageOf(pod())).isEqualTo(OLD);
    assertThat(cluster.records().lost()).isZero();
  }

  @Test
  void editOfPodsWithoutAnAgentWaitsForTheImage() {
    create(SCRIPTS);
    restartOperatorWith(UNPULLABLE);
    List<String> uids = cluster.podUids();

    cluster.setImage("aerospike:ce-8.1.2.6").advance(SETTLED).crashPod(POD).advance(SETTLED);

    assertThat(cluster.podUids()).isEqualTo(uids);
    assertThat(templateImage()).isEqualTo(SCRIPTS);
    assertThat(cluster.status().problems().toString()).contains(UNPULLABLE);

    restartOperatorWith(NEW);

    cluster.awaitReady();
    assertThat(imageOf(pod())).isEqualTo(NEW);
    assertRecordsAreUnchanged();
  }

  @Test
  void editOfThePlacementDuringAHibernationNeedsNoImage() {
    create(SCRIPTS);
    restartOperatorWith(UNPULLABLE);
    cluster
        .edit(spec -> spec.hibernated(true))
        .await(() -> cluster.pods().isEmpty())
        .advance(SETTLED);

    cluster.edit(spec -> spec.pullSecret("first")).advance(SETTLED);
    cluster.edit(spec -> spec.pullSecret("second")).advance(SETTLED);
    cluster.edit(spec -> spec.hibernated(false)).advance(SETTLED).awaitReady();

    assertThat(imageOf(pod())).isEqualTo(SCRIPTS);
    assertThat(pod().list("imagePullSecrets").toString()).contains("second");
    assertThat(cluster.records().lost()).isZero();
  }

  @Test
  void deletedStatefulSetWithoutAnAgentReturnsOnceTheImageCanBePulled() {
    create(SCRIPTS);
    restartOperatorWith(UNPULLABLE);

    cluster.env().user().delete(Kinds.STATEFUL_SET, "demo-0");
    cluster.advance(SETTLED);

    assertThat(cluster.status().problems().toString()).contains(UNPULLABLE);

    restartOperatorWith(NEW);

    cluster.awaitReady();
    assertThat(imageOf(pod())).isEqualTo(NEW);
    assertThat(cluster.records().lost()).isZero();
  }

  @Test
  void storedScriptsStayUntilTheLastPodHasTheAgent() {
    create(SCRIPTS);
    restartOperatorWith(NEW);

    for (String pod : List.of("demo-0-0", "demo-0-1", "demo-0-2")) {
      assertThat(scripts()).containsKey(PersistedKey.INIT_SCRIPT.key()).containsValue(STORED);
      cluster.deletePod(pod).advance(SETTLED).awaitReady();
    }

    assertThat(cluster.advance(SETTLED).isTrue(ConditionType.REVISION_PENDING)).isFalse();
    assertThat(scripts()).isEmpty();
  }

  @Test
  void hibernatedClusterKeepsItsTemplateUntilItRunsAgain() {
    create(SCRIPTS);
    restartOperatorWith(UNPULLABLE);
    cluster
        .edit(spec -> spec.hibernated(true))
        .await(() -> cluster.pods().isEmpty())
        .advance(SETTLED);

    restartOperatorWith(NEW);
    assertThat(templateImage()).isEqualTo(SCRIPTS);
    assertThat(scripts()).containsValue(STORED);

    cluster.edit(spec -> spec.hibernated(false)).advance(SETTLED).awaitReady().advance(SETTLED);
    assertThat(imageOf(pod())).isEqualTo(SCRIPTS);
    assertThat(templateImage()).isEqualTo(NEW);
  }

  @Test
  void newClusterStartsOnceTheOperatorHasAnImageThatCanBePulled() {
    setImage(UNPULLABLE);
    cluster.create().advance(SETTLED);
    assertThat(cluster.status().problems().toString()).contains(UNPULLABLE);

    restartOperatorWith(NEW);

    cluster.awaitReady();
    assertThat(imageOf(pod())).isEqualTo(NEW);
  }

  @Test
  void hibernatedClusterResumesAlthoughItsImageIsGone() {
    create(OLD);
    cluster
        .edit(spec -> spec.hibernated(true))
        .await(() -> cluster.pods().isEmpty())
        .advance(SETTLED);
    cluster.stopOperator();
    editAll(Kinds.STATEFUL_SET, set -> withImage(set, StoredObject.EMPTY_REGISTRY + OLD));
    setImage(NEW);
    cluster.startOperator().advance(SETTLED);
    assertThat(templateImage()).isEqualTo(StoredObject.EMPTY_REGISTRY + OLD);

    cluster.edit(spec -> spec.hibernated(false)).advance(SETTLED).awaitReady();

    assertThat(imageOf(pod())).isEqualTo(NEW);
    assertThat(cluster.records().lost()).isZero();
  }

  /** For {@link #SCRIPTS}, the operator is stopped afterwards, as during an upgrade. */
  private void create(String image) {
    setImage(image.equals(SCRIPTS) ? OLD : image);
    createsOlderPods = image.equals(SCRIPTS);
    cluster
        .env()
        .kubernetes()
        .store()
        .mutate(
            (key, object) ->
                createsOlderPods && key.kind().equals(Kinds.POD)
                    ? OlderPods.withoutAgent(object)
                    : object);
    cluster.spec().pvcs(true);
    cluster
        .create()
        .awaitReady()
        .writeRecords(100)
        .advance(SETTLED)
        .deleteRecords(50)
        .advance(SETTLED);
    if (image.equals(SCRIPTS)) {
      cluster.stopOperator();
      removeAgent();
    }
  }

  private void removeAgent() {
    createsOlderPods = false;
    editAll(
        Kinds.STATEFUL_SET,
        set -> {
          JsonObject template = OlderPods.withoutAgent(set.map("spec").map("template"));
          return withImage(set.with("spec", set.map("spec").with("template", template)), SCRIPTS);
        });
    JsonObject stored = JsonObject.of(PersistedKey.VOLUMES_SCRIPT.key(), STORED);
    editAll(
        Kinds.CONFIG_MAP,
        map -> withImage(map.with("data", map.map("data").overlaidBy(stored)), SCRIPTS));
  }

  private Map<String, String> scripts() {
    Map<String, String> entries =
        new TreeMap<>(all(Kinds.CONFIG_MAP).getFirst().body().map("data").texts());
    entries.keySet().removeIf(key -> !key.endsWith(".sh"));
    return entries;
  }

  private void restartOperatorWith(String image) {
    cluster.stopOperator();
    setImage(image);
    cluster.startOperator().advance(SETTLED);
  }

  private void editAll(String kind, UnaryOperator<JsonObject> change) {
    for (StoredObject object : all(kind)) {
      cluster
          .env()
          .kubernetes()
          .store()
          .apply(
              StoreWriter.OPERATOR,
              new ObjectStore.ApplyRequest(
                  StoreWriter.OPERATOR.toString(),
                  /* force= */ true,
                  change.apply(object.written())),
              object.key(),
              WriteCondition.ANY);
    }
  }

  private static JsonObject withImage(JsonObject object, String image) {
    String key = PersistedKey.AGENT_IMAGE.key();
    JsonObject annotations = object.map("metadata").map("annotations").without(key);
    return object.with(
        "metadata",
        object
            .map("metadata")
            .with(
                "annotations",
                image.equals(SCRIPTS) ? annotations : annotations.with(key, JsonValue.of(image))));
  }

  private void setImage(String image) {
    cluster.env().operator().setImage(image);
  }

  private void assertRecordsAreUnchanged() {
    assertThat(cluster.records().lost()).isZero();
    assertThat(cluster.deletes().returned()).isZero();
  }

  private Optional<Problem> problem() {
    return cluster.status().problem(Reason.AGENT_IMAGE_UNUSABLE);
  }

  private List<StoredObject> testPods() {
    return all(Kinds.POD).stream().filter(StoredObject::isPreflightPod).toList();
  }

  private JsonObject pod() {
    return all(Kinds.POD).stream()
        .filter(pod -> pod.key().name().equals(POD))
        .findFirst()
        .orElseThrow()
        .spec();
  }

  private String templateImage() {
    return imageOf(all(Kinds.STATEFUL_SET).getFirst().spec().map("template").map("spec"));
  }

  private List<StoredObject> all(String kind) {
    return List.copyOf(cluster.env().kubernetes().store().list(kind));
  }

  private static String imageOf(JsonObject podSpec) {
    return podSpec
        .objects("initContainers")
        .filter(one -> one.has("name", ObjectNames.AGENT_CONTAINER))
        .flatMap(one -> one.text("image").stream())
        .findFirst()
        .orElse(SCRIPTS);
  }
}
