package io.acko.adapters.simulation.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatefulSetControllerTest {
  private static final ObjectKey KEY = new ObjectKey(Kinds.STATEFUL_SET, "default", "db");
  private static final Duration LONG = Duration.ofMinutes(10);

  private final SimulationEngine engine = new SimulationEngine(new Seed(7));
  private final SimulatedKubernetes kubernetes = new SimulatedKubernetes(engine);
  private final ObjectStore store = kubernetes.store();
  private final List<String> events = new ArrayList<>();

  StatefulSetControllerTest() {
    store.listen(this::record);
  }

  @Test
  void orderedReadyWaitsForPreviousPod() {
    create("OrderedReady", "OnDelete", 3);
    engine.run(LONG);

    assertThat(events)
        .containsExactly(
            "made db-0", "ready db-0", "made db-1", "ready db-1", "made db-2", "ready db-2");
  }

  @Test
  void parallelCreatesAllPodsAtOnce() {
    create("Parallel", "OnDelete", 3);
    engine.run(LONG);

    assertThat(events.subList(0, 3)).containsExactly("made db-0", "made db-1", "made db-2");
    assertThat(ready()).isEqualTo(3);
  }

  @Test
  void orderedReadyDeletesHighestOrdinalFirst() {
    create("OrderedReady", "OnDelete", 3);
    engine.run(LONG);
    events.clear();
    scale(1);
    engine.run(LONG);

    assertThat(events).containsExactly("gone db-2", "gone db-1");
  }

  @Test
  void onDeleteNothingIsReplacedUntilItIsDeleted() {
    create("Parallel", "OnDelete", 2);
    engine.run(LONG);
    events.clear();
    image("second");
    engine.run(LONG);
    assertThat(events).isEmpty();

    store.delete(StoreWriter.USER, KEY.sibling(Kinds.POD, "db-0"), WriteCondition.ANY);
    engine.run(LONG);
    assertThat(events).containsExactly("gone db-0", "made db-0", "ready db-0");
    assertThat(imageOf("db-0")).isEqualTo("second");
    assertThat(imageOf("db-1")).isEqualTo("first");
  }

  @Test
  void rollingUpdateStopsAtPartition() {
    create("Parallel", "RollingUpdate", 3);
    engine.run(LONG);
    events.clear();
    edit(
        spec ->
            spec.with(
                "updateStrategy",
                JsonObject.build()
                    .put("type", "RollingUpdate")
                    .put("rollingUpdate", JsonObject.build().put("partition", 1).build())
                    .build()));
    image("second");
    engine.run(LONG);

    assertThat(events)
        .containsExactly(
            "gone db-2", "made db-2", "ready db-2", "gone db-1", "made db-1", "ready db-1");
    store.delete(StoreWriter.USER, KEY.sibling(Kinds.POD, "db-0"), WriteCondition.ANY);
    engine.run(LONG);
    assertThat(imageOf("db-0")).isEqualTo("first");
  }

  @Test
  void aRollingUpdateWaitsForAPodThatDoesNotBecomeReady() {
    create("Parallel", "RollingUpdate", 3);
    engine.run(LONG);
    events.clear();
    kubernetes.setPodBehavior(new Mute());
    image("second");
    engine.run(LONG);

    assertThat(events).containsExactly("gone db-2", "made db-2");
  }

  @Test
  void retainsPvcsAfterScaleDown() {
    create("Parallel", "OnDelete", 2);
    engine.run(LONG);
    assertThat(store.list(Kinds.PVC))
        .extracting(claim -> claim.key().name())
        .containsExactly("data-db-0", "data-db-1");
    scale(1);
    engine.run(LONG);

    assertThat(store.list(Kinds.PVC)).hasSize(2);
    assertThat(store.list(Kinds.POD)).hasSize(1);
  }

  @Test
  void protectsPvcInUse() {
    create("Parallel", "OnDelete", 1);
    engine.run(LONG);
    ObjectKey claim = KEY.sibling(Kinds.PVC, "data-db-0");
    store.delete(StoreWriter.USER, claim, WriteCondition.ANY);
    engine.run(LONG);
    assertThat(store.get(claim).map(StoredObject::terminating)).contains(true);

    String before = store.get(claim).orElseThrow().uid().text();
    store.delete(StoreWriter.USER, KEY.sibling(Kinds.POD, "db-0"), WriteCondition.ANY);
    engine.run(LONG);
    assertThat(store.get(claim).map(now -> now.uid().text()))
        .isPresent()
        .get()
        .isNotEqualTo(before);
    assertThat(ready()).isEqualTo(1);
  }

  @Test
  void recreatesDeletedPvcOfUnscheduledPod() {
    kubernetes.setNodes(List.of("host"));
    kubernetes.cordon("host", true);
    create("Parallel", "OnDelete", 1);
    engine.run(LONG);
    ObjectKey claim = KEY.sibling(Kinds.PVC, "data-db-0");
    String before = store.get(claim).orElseThrow().uid().text();

    store.delete(StoreWriter.USER, claim, WriteCondition.ANY);
    kubernetes.cordon("host", false);
    engine.run(LONG);

    assertThat(store.get(claim).orElseThrow().uid().text()).isNotEqualTo(before);
    assertThat(ready()).isEqualTo(1);
  }

  @Test
  void crashLoopingPodRecovers() {
    kubernetes.setPodBehavior(new Crashing());
    create("Parallel", "OnDelete", 1);
    engine.run(Duration.ofMinutes(2));
    assertThat(pod("db-0").pod().waitingReason()).startsWith("CrashLoopBackOff");

    kubernetes.setPodBehavior(PodBehavior.HEALTHY);
    engine.run(LONG);
    assertThat(pod("db-0").pod().ready()).isTrue();
  }

  @Test
  void aGatedPodIsReadyOnlyWithItsGateOpen() {
    edits(
        spec ->
            spec.with(
                "readinessGates",
                JsonArray.of(
                    JsonObject.build().put("conditionType", "acko.io/aerospike-ready").build())));
    engine.run(LONG);
    assertThat(ready()).isZero();

    kubernetes.setReadinessGate(KEY.sibling(Kinds.POD, "db-0"), true);
    assertThat(pod("db-0").pod().ready()).isTrue();
  }

  private void edits(java.util.function.UnaryOperator<JsonObject> podSpec) {
    store.create(StoreWriter.USER, KEY, set("Parallel", "OnDelete", 1));
    edit(
        spec -> {
          JsonObject template = spec.map("template");
          return spec.with("template", template.with("spec", podSpec.apply(template.map("spec"))));
        });
  }

  private void record(StoreChange change) {
    if (!change.isOf(Kinds.POD)) {
      return;
    }
    String name = change.key().name();
    switch (change.kind()) {
      case ADDED -> events.add("made " + name);
      case DELETED -> events.add("gone " + name);
      case MODIFIED -> {
        if (change.after().pod().ready() && !change.before().pod().ready()) {
          events.add("ready " + name);
        }
      }
    }
  }

  private void create(String management, String strategy, int replicas) {
    store.create(StoreWriter.USER, KEY, set(management, strategy, replicas));
  }

  private void scale(int replicas) {
    edit(spec -> spec.with("replicas", JsonValue.of(replicas)));
  }

  private void image(String image) {
    edit(spec -> spec.with("template", template(image)));
  }

  private void edit(java.util.function.UnaryOperator<JsonObject> change) {
    store.edit(
        StoreWriter.USER,
        KEY,
        WriteCondition.ANY,
        whole -> whole.with("spec", change.apply(whole.map("spec"))));
  }

  private long ready() {
    return store.list(Kinds.POD).stream().filter(pod -> pod.pod().ready()).count();
  }

  private StoredObject pod(String name) {
    return store.get(KEY.sibling(Kinds.POD, name)).orElseThrow();
  }

  private String imageOf(String name) {
    return pod(name).spec().list("containers").maps().getFirst().text("image").orElse("");
  }

  private static JsonObject set(String management, String strategy, int replicas) {
    JsonObject claim =
        JsonObject.build().put("metadata", JsonObject.build().put("name", "data").build()).build();
    JsonObject spec =
        JsonObject.build()
            .put("podManagementPolicy", management)
            .put("updateStrategy", JsonObject.build().put("type", strategy).build())
            .put("replicas", replicas)
            .put("template", template("first"))
            .put("volumeClaimTemplates", JsonArray.of(claim))
            .build();
    return JsonObject.build().put("spec", spec).build();
  }

  private static JsonObject template(String image) {
    JsonObject container = JsonObject.build().put("name", "db").put("image", image).build();
    JsonObject spec = JsonObject.build().put("containers", JsonArray.of(container)).build();
    return JsonObject.build().put("spec", spec).build();
  }

  private record Mute() implements PodBehavior {
    @Override
    public boolean crashes(StoredObject pod) {
      return false;
    }

    @Override
    public boolean passesProbes(StoredObject pod) {
      return false;
    }
  }

  private record Crashing() implements PodBehavior {
    @Override
    public boolean crashes(StoredObject pod) {
      return true;
    }

    @Override
    public boolean passesProbes(StoredObject pod) {
      return false;
    }
  }
}
