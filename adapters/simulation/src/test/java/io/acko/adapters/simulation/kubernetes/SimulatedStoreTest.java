package io.acko.adapters.simulation.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.WriteResponse.Accepted;
import io.acko.adapters.simulation.kubernetes.WriteResponse.Rejected;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.Uid;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks that the store has the semantics of the API server. */
class SimulatedStoreTest {
  private static final ObjectKey KEY = new ObjectKey("ConfigMap", "default", "settings");

  private final SimulationEngine engine = new SimulationEngine(new Seed(1));
  private final ObjectStore store = new ObjectStore(engine);

  @Test
  void resourceVersionsShareOneCounter() {
    StoredObject one = accepted(store.create(StoreWriter.USER, KEY, data("a", "1")));
    StoredObject other =
        accepted(store.create(StoreWriter.USER, KEY.sibling("ConfigMap", "other"), data("a", "1")));

    assertThat(other.version()).isEqualTo(one.version() + 1);
    assertThat(store.version()).isEqualTo(other.version());
    assertThat(other.uid()).isNotEqualTo(one.uid());
  }

  @Test
  void rejectsDuplicateName() {
    accepted(store.create(StoreWriter.USER, KEY, data("a", "1")));

    assertThat(rejected(store.create(StoreWriter.USER, KEY, data("a", "2"))).reason())
        .isEqualTo("AlreadyExists");
  }

  @Test
  void applyRemovesOmittedFieldsAndKeepsForeignFields() {
    accepted(store.apply(StoreWriter.OPERATOR, KEY, data("a", "1", "b", "1"), Optional.empty()));
    accepted(
        store.edit(
            StoreWriter.USER,
            KEY,
            WriteCondition.ANY,
            whole -> whole.with("data", whole.map("data").with("theirs", JsonValue.of("1")))));

    StoredObject after = accepted(reapply(data("a", "2")));

    assertThat(after.written().map("data")).isEqualTo(data("a", "2", "theirs", "1").map("data"));
  }

  @Test
  void applyMergesKeyedLists() {
    accepted(store.apply(StoreWriter.OPERATOR, KEY, containers("one", "two"), Optional.empty()));
    accepted(
        store.edit(
            StoreWriter.USER, KEY, WriteCondition.ANY, _ -> containers("injected", "one", "two")));

    StoredObject after = accepted(reapply(containers("two", "three")));

    assertThat(after.written()).isEqualTo(containers("two", "three", "injected"));
  }

  @Test
  void noOpApplyKeepsResourceVersion() {
    StoredObject first =
        accepted(store.apply(StoreWriter.OPERATOR, KEY, data("a", "1"), Optional.empty()));

    assertThat(reapply(data("a", "1"))).isEqualTo(new Accepted(current(), false));
    assertThat(current().version()).isEqualTo(first.version());
  }

  @Test
  void applyChecksExpectedUid() {
    Optional<Uid> none = Optional.of(new Uid("missing"));

    assertThat(rejected(store.apply(StoreWriter.OPERATOR, KEY, data("a", "1"), none)).code())
        .isEqualTo(409);
    accepted(store.apply(StoreWriter.OPERATOR, KEY, data("a", "1"), Optional.empty()));
    assertThat(rejected(store.apply(StoreWriter.OPERATOR, KEY, data("a", "2"), none)).code())
        .isEqualTo(409);
    assertThat(
            rejected(store.apply(StoreWriter.OPERATOR, KEY, data("a", "2"), Optional.empty()))
                .reason())
        .isEqualTo("AlreadyExists");
  }

  @Test
  void aStaleVersionIsAConflict() {
    StoredObject seen = accepted(store.create(StoreWriter.USER, KEY, data("a", "1")));
    accepted(store.edit(StoreWriter.USER, KEY, WriteCondition.ANY, _ -> data("a", "2")));
    WriteCondition stale =
        new WriteCondition(Optional.of(seen.uid()), Optional.of(seen.resourceVersion()));

    assertThat(rejected(store.edit(StoreWriter.OPERATOR, KEY, stale, _ -> data("a", "3"))).code())
        .isEqualTo(409);
    assertThat(rejected(store.delete(StoreWriter.OPERATOR, KEY, stale)).code()).isEqualTo(409);
    assertThat(
            rejected(store.updateStatus(StoreWriter.OPERATOR, KEY, stale, ObjectStatus.NONE))
                .code())
        .isEqualTo(409);
  }

  @Test
  void onlySpecChangesIncrementGeneration() {
    ObjectKey key = KEY.sibling("PodDisruptionBudget", "budget");
    accepted(store.create(StoreWriter.USER, key, data("a", "1")));
    JsonObject labels = JsonObject.build().put("labels", data("l", "1").map("data")).build();
    accepted(
        store.edit(
            StoreWriter.USER, key, WriteCondition.ANY, whole -> whole.with("metadata", labels)));
    accepted(
        store.updateStatus(
            StoreWriter.USER, key, WriteCondition.ANY, new ObjectStatus.Fields(data("s", "1"))));
    assertThat(store.get(key).orElseThrow().generation()).isEqualTo(1);

    accepted(
        store.edit(
            StoreWriter.USER, key, WriteCondition.ANY, whole -> whole.overlaidBy(data("a", "2"))));
    assertThat(store.get(key).orElseThrow().generation()).isEqualTo(2);
    assertThat(store.get(key).orElseThrow().status())
        .isEqualTo(new ObjectStatus.Fields(data("s", "1")));
  }

  @Test
  void configMapHasNoGeneration() {
    accepted(store.create(StoreWriter.USER, KEY, data("a", "1")));
    accepted(
        store.edit(
            StoreWriter.USER, KEY, WriteCondition.ANY, whole -> whole.overlaidBy(data("a", "2"))));

    assertThat(current().generation()).isZero();
    assertThat(current().body().at("metadata", "generation")).isEmpty();
  }

  @Test
  void applyKeepsOmittedFieldOwnedByOtherManager() {
    StoredObject first =
        accepted(
            store.apply(StoreWriter.OPERATOR, KEY, data("a", "1", "b", "1"), Optional.empty()));
    accepted(
        store.edit(
            StoreWriter.USER, KEY, WriteCondition.ANY, whole -> whole.overlaidBy(data("a", "2"))));
    accepted(store.apply(StoreWriter.OPERATOR, KEY, data("c", "1"), Optional.of(first.uid())));

    assertThat(current().written().map("data").texts())
        .containsOnly(entry("a", "2"), entry("c", "1"));
  }

  @Test
  void unforcedApplyConflictsWithOtherManager() {
    accepted(store.create(StoreWriter.USER, KEY, data("a", "1")));
    ObjectStore.ApplyRequest unforcedApply =
        new ObjectStore.ApplyRequest("other", false, data("a", "2"));

    assertThat(
            rejected(store.apply(StoreWriter.USER, unforcedApply, KEY, WriteCondition.ANY))
                .answer()
                .hasCause(FieldOwners.CONFLICT))
        .isTrue();
    ObjectStore.ApplyRequest forcedApply =
        new ObjectStore.ApplyRequest("other", true, data("a", "2"));
    accepted(store.apply(StoreWriter.USER, forcedApply, KEY, WriteCondition.ANY));
    assertThat(current().written().map("data").text("a")).contains("2");
  }

  @Test
  void dryRunChangesNothing() {
    long before = store.version();
    accepted(store.dryRun(() -> store.create(StoreWriter.USER, KEY, data("a", "1"))));

    assertThat(store.get(KEY)).isEmpty();
    assertThat(store.version()).isEqualTo(before);
  }

  @Test
  void finalizerBlocksDeletion() {
    JsonObject held =
        JsonObject.build()
            .put("finalizers", JsonArray.of(JsonValue.of("example.com/held")))
            .build();
    accepted(store.create(StoreWriter.USER, KEY, data("a", "1").with("metadata", held)));

    accepted(store.delete(StoreWriter.USER, KEY, WriteCondition.ANY));
    assertThat(current().terminating()).isTrue();

    accepted(
        store.edit(
            StoreWriter.USER,
            KEY,
            WriteCondition.ANY,
            whole -> whole.with("metadata", JsonObject.EMPTY)));
    assertThat(store.get(KEY)).isEmpty();
  }

  @Test
  void admissionComesBeforeStoring() {
    store.admit(
        (_, _, next) ->
            next.text("data", "a").equals(Optional.of("bad"))
                ? Optional.of(Rejected.because(422, "Invalid", "data.a"))
                : Optional.empty());

    assertThat(rejected(store.create(StoreWriter.USER, KEY, data("a", "bad"))).code())
        .isEqualTo(422);
    assertThat(store.get(KEY)).isEmpty();
  }

  @Test
  void watchDeliversInOrderWithDelay() {
    WatchHub hub = new WatchHub(engine, store);
    List<String> received = new ArrayList<>();
    accepted(store.create(StoreWriter.USER, KEY, data("a", "0")));
    hub.watch(
        "ConfigMap",
        new WatchHub.Watcher() {
          @Override
          public void listed(String kind, Collection<StoredObject> objects, long version) {
            received.add("listed " + objects.size());
          }

          @Override
          public void changed(StoreChange change) {
            received.add(change.after().written().text("data", "a").orElse(""));
          }
        });
    engine.run(Duration.ofSeconds(1));
    for (int i = 1; i <= 50; i++) {
      String value = String.valueOf(i);
      accepted(store.edit(StoreWriter.USER, KEY, WriteCondition.ANY, _ -> data("a", value)));
    }
    assertThat(received).containsExactly("listed 1");
    engine.run(Duration.ofSeconds(1));

    assertThat(received).hasSize(51);
    assertThat(received.subList(1, 51))
        .isSortedAccordingTo((a, b) -> Integer.compare(number(a), number(b)));
  }

  @Test
  void collectsOrphansByOwnerUid() {
    SimulatedKubernetes kubernetes = new SimulatedKubernetes(engine);
    ObjectKey ownerKey = KEY.sibling("ConfigMap", "owner");
    StoredObject owner =
        accepted(kubernetes.store().create(StoreWriter.USER, ownerKey, data("a", "1")));
    accepted(kubernetes.store().create(StoreWriter.USER, KEY, ownedBy(owner)));

    accepted(kubernetes.store().delete(StoreWriter.USER, ownerKey, WriteCondition.ANY));
    accepted(kubernetes.store().create(StoreWriter.USER, ownerKey, data("a", "1")));
    engine.run(Duration.ofSeconds(2));

    assertThat(kubernetes.store().get(KEY)).isEmpty();
    assertThat(kubernetes.store().get(ownerKey)).isPresent();
  }

  private WriteResponse reapply(JsonObject body) {
    return store.apply(StoreWriter.OPERATOR, KEY, body, Optional.of(current().uid()));
  }

  private StoredObject current() {
    return store.get(KEY).orElseThrow();
  }

  private static int number(String text) {
    return Integer.parseInt(text);
  }

  private static StoredObject accepted(WriteResponse response) {
    assertThat(response).isInstanceOf(Accepted.class);
    return ((Accepted) response).object();
  }

  private static Rejected rejected(WriteResponse response) {
    assertThat(response).isInstanceOf(Rejected.class);
    return (Rejected) response;
  }

  private static JsonObject data(String... entries) {
    var data = JsonObject.build();
    for (int i = 0; i < entries.length; i += 2) {
      data.put(entries[i], entries[i + 1]);
    }
    return JsonObject.build().put("data", data.build()).build();
  }

  private static JsonObject containers(String... names) {
    List<JsonValue> all = new ArrayList<>();
    for (String name : names) {
      all.add(JsonObject.build().put("name", name).build());
    }
    return JsonObject.build().put("containers", JsonArray.of(all)).build();
  }

  private static JsonObject ownedBy(StoredObject owner) {
    JsonObject reference =
        JsonObject.build().put("uid", owner.uid().text()).put("controller", true).build();
    return JsonObject.build()
        .put("metadata", JsonObject.build().put("ownerReferences", JsonArray.of(reference)).build())
        .build();
  }
}
