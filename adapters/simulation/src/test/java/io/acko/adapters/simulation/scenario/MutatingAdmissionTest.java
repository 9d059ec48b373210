package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.MutatingAdmission;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.PodRestart;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mutating admission causes no restart loop, no write loop and no blocked change (ADR 0067). */
class MutatingAdmissionTest {

  private static final Duration SETTLE_TIME = Duration.ofMinutes(6);
  private static final String NEW_IMAGE = "aerospike:ce-8.1.2.0";

  private final SimulationEnvironment env = new SimulationEnvironment(new Seed(5), 300);
  private final OracleSet oracles = new OracleSet(env);
  private final SimulatedUser user = env.user();
  private final ObjectStore store = env.kubernetes().store();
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
    user.spec().size(2).pvcs(true).dynamicConfig(true);
    env.operator().start();
  }

  @ParameterizedTest
  @CsvSource({"true,false", "false,true", "true,true"})
  @Tag("full")
  void everyChangeCompletesWithOnlyTheRestartsThatItNeeds(boolean pods, boolean statefulSets) {
    user.spec().cpuRequest("500m");
    install(pods, statefulSets);
    assertCompletesWithNewPods(2);

    user.spec().protoFdMax(20_000);
    assertCompletesWithNewPods(0);
    user.spec().image(NEW_IMAGE);
    assertCompletesWithNewPods(2);
    assertThat(status().restarts()).extracting(PodRestart::cause).containsOnly("image");
    user.spec().pullSecret("a");
    assertCompletesWithNewPods(2);
    assertThat(status().restarts().getFirst().cause()).contains("podSpec");
    user.spec().size(3);
    assertCompletesWithNewPods(1);
    user.spec().size(2).hibernated(true);
    apply();
    assertThat(status().phase()).contains(ClusterPhase.HIBERNATED);
    user.spec().hibernated(false);
    apply();
    assertCompletesWithNewPods(0);

    oracles.idempotence().setIdle(true);
    env.operator().crash();
    env.operator().start();
    env.engine().run(SETTLE_TIME);
    assertThat(oracles.violations().all()).isEmpty();
  }

  @Test
  void webhookThatIsInstalledLaterRestartsNoPod() {
    assertCompletesWithNewPods(2);
    install(true, true);

    user.spec().size(3);

    assertCompletesWithNewPods(1);
    assertThat(events("StatefulSetModified"))
        .singleElement()
        .asString()
        .contains("spec.template.spec.containers[0].image");
  }

  @Test
  @Tag("full")
  void revertsAManualImageChangeAndReplacesThePodThatGotIt() {
    MutatingAdmission.MIRROR.installForStatefulSets(store);
    assertCompletesWithNewPods(2);
    user.spec().paused(true);
    apply();
    var _ =
        store.edit(
            StoreWriter.USER,
            store.list(Kinds.STATEFUL_SET).iterator().next().key(),
            WriteCondition.ANY,
            set -> withImage(set, NEW_IMAGE));
    user.delete(Kinds.POD, "demo-0-1");
    apply();
    assertThat(status().pods().get("demo-0-1").image()).endsWith(NEW_IMAGE);

    user.spec().paused(false);

    assertCompletesWithNewPods(1);
    assertThat(status().pods().values()).noneMatch(pod -> pod.image().endsWith(NEW_IMAGE));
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
    assertThat(status().toString()).contains("mutating webhook");
  }

  @Test
  @Tag("full")
  void neverRestartsAPodTwiceForTheSameRevision() {
    assertCompletesWithNewPods(2);
    AtomicBoolean installed = removeHashFromNewPods();

    user.spec().image(NEW_IMAGE);
    apply();
    env.operator().crash();
    env.operator().start();
    env.engine().run(SETTLE_TIME);

    assertThat(podsCreated).isEqualTo(3);
    assertThat(status().trueCondition(ConditionType.DISRUPTION_BLOCKED).map(Condition::reason))
        .contains("RestartIneffective");

    installed.set(false);
    user.delete(Kinds.POD, "demo-0-1");
    assertCompletesWithNewPods(2);
    assertThat(status().operatorState().disruption().ineffectiveRestarts()).isEmpty();
  }

  @Test
  @Tag("full")
  void newClusterStartsAlthoughItsPodsStayOutdated() {
    var _ = removeHashFromNewPods();

    apply();

    assertThat(podsCreated).isLessThanOrEqualTo(4);
    assertThat(status().health()).isEqualTo("2/2");
    assertThat(status().trueCondition(ConditionType.DISRUPTION_BLOCKED).map(Condition::reason))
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
    assertThat(status().phase()).as(status().phaseReason()).contains(ClusterPhase.COMPLETED);
    assertThat(podsCreated - before).isEqualTo(count);
    assertThat(oracles.violations().all()).isEmpty();
  }

  private void apply() {
    user.applySpec();
    env.engine().run(SETTLE_TIME);
  }

  private ClusterStatus status() {
    return user.cluster().orElseThrow().clusterStatus();
  }

  private List<String> events(String reason) {
    return store.list(Kinds.EVENT).stream()
        .map(StoredObject::body)
        .filter(event -> event.text("reason").equals(Optional.of(reason)))
        .flatMap(event -> event.text("message").stream())
        .toList();
  }
}
