package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.AgentImage;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
  private static final Duration SETTLED = Duration.ofMinutes(3);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(/* seed= */ 3);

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
  void clusterRunsAndChangesAsBeforeWhileTheImageCannotBePulled(String before) {
    create(before);

    restartOperatorWith(UNPULLABLE);

    assertThat(problem().map(Problem::message).orElse("")).contains(UNPULLABLE, "ImagePullBackOff");
    long writes = cluster.apiWrites();
    assertThat(cluster.advance(Duration.ofMinutes(30)).apiWrites()).isEqualTo(writes);

    cluster.edit(spec -> spec.pullSecret("other")).advance(SETTLED).awaitReady();
    cluster.env().user().delete(Kinds.STATEFUL_SET, "demo-0");
    cluster.advance(SETTLED).awaitReady().advance(SETTLED);
    assertThat(templateImage()).isEqualTo(before);
    assertThat(imageOf(pod())).isEqualTo(before);
    assertThat(cluster.records().lost()).isZero();

    restartOperatorWith(NEW);
    assertThat(templateImage()).isEqualTo(NEW);
    assertThat(problem()).isEmpty();
    assertThat(testPods()).isEmpty();
  }

  @Test
  void hibernatedClusterKeepsItsTemplateUntilItRunsAgain() {
    create(SCRIPTS);
    cluster
        .edit(spec -> spec.hibernated(true))
        .await(() -> cluster.pods().isEmpty())
        .advance(SETTLED);

    restartOperatorWith(NEW);
    assertThat(templateImage()).isEqualTo(SCRIPTS);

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
    recordImage(StoredObject.EMPTY_REGISTRY + OLD);
    setImage(NEW);
    cluster.startOperator().advance(SETTLED);
    assertThat(templateImage()).isEqualTo(StoredObject.EMPTY_REGISTRY + OLD);

    cluster.edit(spec -> spec.hibernated(false)).advance(SETTLED).awaitReady();

    assertThat(imageOf(pod())).isEqualTo(NEW);
    assertThat(cluster.records().lost()).isZero();
  }

  @Test
  void operatorWithoutAnImageLeavesTheAgentInPlace() {
    create(OLD);

    restartOperatorWith(SCRIPTS);

    assertThat(templateImage()).isEqualTo(OLD);
  }

  private void create(String image) {
    setImage(image);
    cluster.spec().pvcs(true);
    cluster
        .create()
        .awaitReady()
        .writeRecords(100)
        .advance(SETTLED)
        .deleteRecords(50)
        .advance(SETTLED);
  }

  private void restartOperatorWith(String image) {
    cluster.stopOperator();
    setImage(image);
    cluster.startOperator().advance(SETTLED);
  }

  private void recordImage(String image) {
    cluster
        .env()
        .kubernetes()
        .store()
        .edit(
            StoreWriter.USER,
            all(Kinds.STATEFUL_SET).getFirst().key(),
            WriteCondition.ANY,
            set ->
                set.with(
                    "metadata",
                    set.map("metadata")
                        .with(
                            "annotations",
                            set.map("metadata")
                                .map("annotations")
                                .overlaidBy(AgentImage.annotations(Optional.of(image))))));
  }

  private void setImage(String image) {
    cluster.env().operator().setImage(Optional.of(image).filter(name -> !name.equals(SCRIPTS)));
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
