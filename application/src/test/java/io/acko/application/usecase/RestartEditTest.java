package io.acko.application.usecase;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartEditTest {
  private static final RestartEdit ALL = new RestartEdit("new", List.of(), false);

  @ParameterizedTest
  @CsvSource({"2, true", "3, false"})
  void refusesARefillWithoutASpareNode(int size, boolean refused) {
    JsonObject stored =
        Doc.of(
            """
 {spec: {size: %d, image: "aerospike:ce-8.1.2.0",
   storage: {volumes: [{name: data, source: {persistentVolume: {size: 1Gi}}, aerospike: {path: /data}}]},
   aerospikeConfig: {namespaces: [{name: test, storage-engine: {type: device, file: /data/a, filesize: 1G}}]}}}
 """
                .formatted(size));

    assertThat(new RestartEdit("new", List.of(), true).on(stored) instanceof EditResult.Rejected)
        .isEqualTo(refused);
  }

  @ParameterizedTest
  @CsvSource({
    "2, 2, StorageDamaged, emptied only if the other pods hold every record",
    "1, 2, StorageDamaged, no other copy",
    "3, 1, StorageDamaged, no other copy",
    "3, 2, PodPending, keeps its storage"
  })
  void saysWhatHappensToAPodThatDoesNotRun(int size, int factor, String reason, String expected) {
    JsonObject stored =
        Doc.of(
            """
 {spec: {size: %d, image: "aerospike:ce-8.1.2.0",
   storage: {volumes: [{name: data, source: {persistentVolume: {size: 1Gi}}, aerospike: {path: /data}}]},
   aerospikeConfig: {namespaces: [{name: test, replication-factor: %d, storage-engine: {type: device, file: /data/a, filesize: 1G}}]}},
  status: {pods: {demo-0-0: {}}, problems: [{reason: %s, subject: demo-0-0}]}}
 """
                .formatted(size, factor, reason));

    assertThat(new RestartEdit("new", List.of("demo-0-0"), true).on(stored))
        .asString()
        .contains(expected);
  }

  @Test
  void addsOperationForAllOrNamedPods() {
    assertThat(operation(ALL, JsonObject.EMPTY))
        .isEqualTo(JsonObject.build().put("kind", "PodRestart").put("id", "new").build());
    assertThat(
            operation(new RestartEdit("new", List.of("demo-0-1"), false), JsonObject.EMPTY)
                .list("podList"))
        .isEqualTo(JsonArray.ofTexts(List.of("demo-0-1")));
  }

  @ParameterizedTest
  @CsvSource({
    "old, InProgress, false",
    "old, Completed, true",
    "old, Error, true",
    "older, Completed, false",
    "'', '', false"
  })
  void doesNotReplaceUnfinishedOperation(String progressId, String phase, boolean free) {
    JsonObject status =
        JsonObject.build()
            .put("id", progressId)
            .put("phase", phase)
            .put("kind", "PodRestart")
            .build();
    JsonObject stored = stored(status, "old");

    SpecEdit.Intent intent = ALL.on(stored);

    if (free) {
      assertThat(intent).isInstanceOf(SpecEdit.Change.class);
    } else {
      assertThat(intent)
          .isInstanceOfSatisfying(
              EditResult.Rejected.class, no -> assertThat(no.why()).contains("PodRestart old"));
    }
  }

  @Test
  void rejectsUnknownPod() {
    assertThat(
            new RestartEdit("new", List.of("demo-0-1", "demo-0-7"), false)
                .on(stored(JsonObject.EMPTY, "")))
        .isInstanceOfSatisfying(
            EditResult.Rejected.class,
            no -> {
              assertThat(no.why()).contains("demo-0-7").doesNotContain("demo-0-1");
              assertThat(no.fix()).contains("demo-0-0").contains("demo-0-1");
            });
  }

  @Test
  void mentionsThatClusterIsPaused() {
    JsonObject paused = stored(JsonObject.EMPTY, "");
    JsonObject stored = paused.with("spec", paused.map("spec").with("paused", JsonValue.of(true)));

    assertThat(ALL.on(stored))
        .isInstanceOfSatisfying(
            SpecEdit.Change.class, change -> assertThat(change.message()).contains("paused"));
  }

  private static JsonObject operation(RestartEdit restart, JsonObject status) {
    assertThat(restart.on(stored(status, ""))).isInstanceOf(SpecEdit.Change.class);
    return ((SpecEdit.Change) restart.on(stored(status, "")))
        .spec()
        .list("operations")
        .maps()
        .getFirst();
  }

  private static JsonObject stored(JsonObject progress, String id) {
    JsonObject pods =
        JsonObject.build()
            .put("demo-0-0", JsonObject.EMPTY)
            .put("demo-0-1", JsonObject.EMPTY)
            .build();
    JsonObject before = JsonObject.build().put("kind", "PodRestart").put("id", id).build();
    return JsonObject.build()
        .put(
            "spec",
            id.isEmpty()
                ? JsonObject.EMPTY
                : JsonObject.build().put("operations", JsonArray.of(before)).build())
        .put(
            "status", JsonObject.build().put("pods", pods).put("operationStatus", progress).build())
        .build();
  }
}
