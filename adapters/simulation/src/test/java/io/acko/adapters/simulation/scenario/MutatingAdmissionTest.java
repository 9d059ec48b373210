package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.MutatingAdmission;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.PodRestart;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mutating admission causes no restart loop, no write loop and no blocked change (ADR 0067). */
@SimulationTest
class MutatingAdmissionTest {

  private static final Duration SETTLE_TIME = Duration.ofMinutes(6);
  private static final String NEW_IMAGE = "aerospike:ce-8.1.2.0";

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(5);
  private final ObjectStore store = cluster.env().kubernetes().store();
  private int podsCreated;
  private int statefulSetWrites;

  @BeforeEach
  void startOperator() {
    store.listen(
        change -> {
          if (change.kind() == StoreChange.Kind.ADDED && change.isOfDatabasePod()) {
            podsCreated++;
          } else if (change.by() == StoreWriter.OPERATOR && change.isOf(Kinds.STATEFUL_SET)) {
            statefulSetWrites++;
          }
        });
    cluster.spec().size(2).pvcs(true).dynamicConfig(true);
    cluster.startOperator();
  }

  @ParameterizedTest
  @CsvSource({"true,false", "false,true", "true,true"})
  @Tag("full")
  void everyChangeCompletesWithOnlyTheRestartsThatItNeeds(boolean pods, boolean statefulSets) {
    cluster.spec().cpuRequest("500m");
    install(pods, statefulSets);
    assertCompletesWithNewPods(2);

    cluster.spec().protoFdMax(20_000);
    assertCompletesWithNewPods(0);
    cluster.spec().image(NEW_IMAGE);
    assertCompletesWithNewPods(2);
    assertThat(cluster.status().restarts()).extracting(PodRestart::cause).containsOnly("image");
    cluster.spec().pullSecret("a");
    assertCompletesWithNewPods(2);
    assertThat(cluster.status().restarts().getFirst().cause()).contains("podSpec");
    cluster.spec().size(3);
    assertCompletesWithNewPods(1);
    cluster.spec().size(2).hibernated(true);
    apply();
    assertThat(cluster.status().phase()).contains(ClusterPhase.HIBERNATED);
    cluster.spec().hibernated(false);
    apply();
    assertCompletesWithNewPods(0);

    cluster.oracles().idempotence().setIdle(true);
    cluster.crashOperator();
    cluster.startOperator();
    cluster.advance(SETTLE_TIME);
  }

  @Test
  void webhookThatIsInstalledLaterRestartsNoPod() {
    assertCompletesWithNewPods(2);
    install(true, true);

    cluster.spec().size(3);

    assertCompletesWithNewPods(1);
    assertThat(cluster.events("StatefulSetModified"))
        .map(event -> event.message())
        .singleElement()
        .asString()
        .contains("spec.template.spec.containers[0].image");
  }

  @Test
  @Tag("full")
  void revertsAManualImageChangeAndReplacesThePodThatGotIt() {
    MutatingAdmission.MIRROR.installForStatefulSets(store);
    assertCompletesWithNewPods(2);
    cluster.spec().paused(true);
    apply();
    var _ =
        store.edit(
            StoreWriter.USER,
            store.list(Kinds.STATEFUL_SET).iterator().next().key(),
            WriteCondition.ANY,
            set -> withImage(set, NEW_IMAGE));
    cluster.deletePod("demo-0-1");
    apply();
    assertThat(cluster.status().pods().get("demo-0-1").image()).endsWith(NEW_IMAGE);

    cluster.spec().paused(false);

    assertCompletesWithNewPods(1);
    assertThat(cluster.status().pods().values()).noneMatch(pod -> pod.image().endsWith(NEW_IMAGE));
  }

  @Test
  @Tag("full")
  void backsOffAndReportsAWebhookWithADifferentResultEachTime() {
    store.mutate(
        (key, set) ->
            key.kind().equals(Kinds.STATEFUL_SET)
                ? withImage(set, "mirror" + store.version() + "/aerospike:ce-8.1.1.1")
                : set);

    apply();

    assertThat(statefulSetWrites).isLessThan(25);
    assertThat(podsCreated).isEqualTo(2);
    assertThat(cluster.status().toString()).contains("mutating webhook");
  }

  @Test
  @Tag("full")
  void neverRestartsAPodTwiceForTheSameRevision() {
    assertCompletesWithNewPods(2);
    AtomicBoolean installed = removeHashFromNewPods();

    cluster.spec().image(NEW_IMAGE);
    apply();
    cluster.crashOperator();
    cluster.startOperator();
    cluster.advance(SETTLE_TIME);

    assertThat(podsCreated).isEqualTo(3);
    assertThat(
            cluster.status().trueCondition(ConditionType.DISRUPTION_BLOCKED).map(Condition::reason))
        .contains("RestartIneffective");

    installed.set(false);
    cluster.forceRetry();
    assertCompletesWithNewPods(2);
    assertThat(cluster.status().operatorState().disruption().ineffectiveRestarts()).isEmpty();
  }

  @Test
  @Tag("full")
  void newClusterStartsAlthoughItsPodsStayOutdated() {
    var _ = removeHashFromNewPods();

    apply();

    assertThat(podsCreated).isLessThanOrEqualTo(4);
    assertThat(cluster.status().health()).isEqualTo("2/2");
    assertThat(
            cluster.status().trueCondition(ConditionType.DISRUPTION_BLOCKED).map(Condition::reason))
        .contains("RestartIneffective");
  }

  private AtomicBoolean removeHashFromNewPods() {
    AtomicBoolean installed = new AtomicBoolean(true);
    store.mutate(
        (key, pod) -> {
          JsonObject metadata = pod.map("metadata");
          JsonObject rest = metadata.map("annotations").without(ObjectNames.POD_SPEC_HASH);
          return installed.get() && key.kind().equals(Kinds.POD) && store.get(key).isEmpty()
              ? pod.with("metadata", metadata.with("annotations", rest))
              : pod;
        });
    return installed;
  }

  private static JsonObject withImage(JsonObject set, String image) {
    JsonObject server =
        set.map("spec").map("template").map("spec").list("containers").maps().getFirst();
    JsonObject pod =
        JsonObject.of("containers", JsonArray.of(server.with("image", JsonValue.of(image))));
    return set.overlaidBy(
        JsonObject.of("spec", JsonObject.of("template", JsonObject.of("spec", pod))));
  }

  private void install(boolean pods, boolean statefulSets) {
    for (MutatingAdmission mutation : MutatingAdmission.values()) {
      if (pods) {
        mutation.installForPods(store);
      }
      if (statefulSets) {
        mutation.installForStatefulSets(store);
      }
    }
  }

  private void assertCompletesWithNewPods(int count) {
    int before = podsCreated;
    apply();
    assertThat(cluster.status().phase())
        .as(cluster.status().phaseReason())
        .contains(ClusterPhase.COMPLETED);
    assertThat(podsCreated - before).isEqualTo(count);
  }

  private void apply() {
    cluster.edit(_ -> {});
    cluster.advance(SETTLE_TIME);
  }
}
