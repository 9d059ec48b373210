package io.acko.adapters.crd.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.SchemaFields;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.OperationKind;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.OperationState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StatusMappingTest {
  private static final SortedMap<String, SortedMap<String, String>> SCHEMA =
      SchemaFields.ofCluster("status");

  @Test
  void randomStatusesRoundTrip() {
    for (int seed = 0; seed < 500; seed++) {
      ClusterStatus status = new RandomStatusGenerator(seed).status();
      assertThat(StatusMapping.read(StatusMapping.write(status)))
          .as("seed %d", seed)
          .isEqualTo(status);
    }
  }

  @Test
  void writtenStatusMatchesTheSchema() {
    for (int seed = 0; seed < 500; seed++) {
      JsonObject written = StatusMapping.write(new RandomStatusGenerator(seed).status());
      written.entries().forEach((name, value) -> assertFits(name, value));
    }
  }

  @Test
  void readsArbitraryContent() {
    List<String> names =
        SCHEMA.keySet().stream()
            .map(path -> path.substring(path.lastIndexOf('.') + 1).replaceAll("[\\[\\]{}]", ""))
            .distinct()
            .toList();
    for (int seed = 0; seed < 1000; seed++) {
      ClusterStatus status = StatusMapping.read(new RandomStatusGenerator(seed).mapOf(names, 2));
      assertThat(StatusMapping.read(StatusMapping.write(status)))
          .as("seed %d", seed)
          .isEqualTo(status);
    }
  }

  @Test
  void emptyStatusIsReadAsNone() {
    assertThat(StatusMapping.read(JsonObject.EMPTY)).isEqualTo(ClusterStatus.NONE);
  }

  /** ACKO lists a pod once for each failure. */
  @Test
  void unfinishedAckoOperationKeepsItsProgress() {
    JsonObject stored =
        JsonObject.build()
            .put("id", "one")
            .put("kind", "WarmRestart")
            .put("phase", "InProgress")
            .put("completedPods", JsonArray.ofTexts(List.of("demo-0-0")))
            .put("failedPods", JsonArray.ofTexts(List.of("demo-0-1", "demo-0-1")))
            .build();
    JsonObject status = JsonObject.EMPTY.with("operationStatus", stored);
    OperationState run = StatusMapping.read(status).operatorState().operation().orElseThrow();

    assertThat(run.isInProgress()).isTrue();
    assertThat(run.kind()).isEqualTo(OperationKind.WARM_RESTART);
    assertThat(run.completed()).containsExactly("demo-0-0");
    assertThat(run.failed()).containsExactly("demo-0-1");
    assertThat(run.pendingPods()).isEmpty();
  }

  @Test
  void openBreakerWithMalformedTimeAllowsTrialImmediately() {
    JsonObject stored =
        JsonObject.build()
            .put("state", "Open")
            .put("nextTrialTime", "tomorrow")
            .put("consecutiveFailures", -7)
            .build();
    CircuitBreaker breaker =
        StatusMapping.read(JsonObject.EMPTY.with("circuitBreaker", stored)).breaker();
    assertThat(breaker.state())
        .isInstanceOfSatisfying(
            BreakerOpenState.class,
            open -> {
              assertThat(open.nextTrial()).isEqualTo(Instant.EPOCH);
              assertThat(open.failures()).isZero();
            });
  }

  @Test
  void sanitizesInvalidReasonAndTruncatesLongMessage() {
    Condition condition =
        new Condition(
            ConditionType.READY,
            Condition.Status.FALSE,
            "not a reason!",
            "x".repeat(40_000),
            1,
            Instant.EPOCH);
    ClusterStatus status =
        ClusterStatus.builder()
            .conditions(new TreeMap<>(Map.of(condition.type(), condition)))
            .build();
    JsonObject written = StatusMapping.write(status).list("conditions").maps().getFirst();
    assertThat(written.text("reason")).contains("Unspecified");
    assertThat(written.text("message").orElseThrow()).hasSizeLessThanOrEqualTo(32768);
  }

  @Test
  void readsTimestampsWithOffsets() {
    JsonObject stored =
        JsonObject.ofTexts(Map.of("lastReconcileTime", "2026-01-02T03:04:05+09:00"));
    assertThat(StatusMapping.read(stored).lastReconcileTime())
        .contains(Instant.parse("2026-01-01T18:04:05Z"));
  }

  @Test
  void malformedDisruptionIsDroppedButMalformedLostNodeIsKept() {
    JsonObject stored =
        JsonConverter.parseObject(
            """
        {"internal": {"disruption": {"lastStable": 7, "lostNodes": {"demo-0-1": "?"},
          "journal": [1, {"type": "Restart", "reason": "Unknown"}]}}}
        """);

    DisruptionState state = StatusMapping.read(stored).operatorState().disruption();

    assertThat(state.lastStable()).isEmpty();
    assertThat(state.journal().entries()).isEmpty();
    assertThat(state.lostNodes()).containsOnlyKeys("demo-0-1");
  }

  @Test
  void replicasCountsReadyAndUnreadyPods() {
    ClusterStatus status =
        StatusMapping.read(
            JsonConverter.parseObject(
                """
            {"size": 1, "pods": {"demo-0-0": {"isRunningAndReady": true}, "demo-0-1": {}}}
            """));
    assertThat(StatusMapping.write(status).integer("replicas")).contains(2);
    assertThat(StatusMapping.write(status).integer("size")).contains(1);
  }

  @Test
  void emptyFieldsAreLeftOutButCountsAreWritten() {
    assertThat(StatusMapping.write(ClusterStatus.NONE))
        .isEqualTo(
            JsonConverter.parseObject(
                """
        {"size": 0, "replicas": 0, "observedGeneration": 0, "failedReconcileCount": 0,
          "internal": {"hasMonitoringObjects": false},
          "circuitBreaker": {"state": "Closed", "consecutiveFailures": 0, "openCount": 0}}
        """));
  }

  private static void assertFits(String path, JsonValue value) {
    SortedMap<String, String> facts = SCHEMA.getOrDefault(path, new TreeMap<>());
    assertThat(facts).as(path).isNotEmpty();
    if (facts.containsKey("enum")) {
      assertThat(facts.getOrDefault("enum", "").split(",")).contains(value.asText().orElseThrow());
    }
    if (facts.containsKey("preserve")) {
      return;
    }
    if (value instanceof JsonArray list) {
      list.items().forEach(item -> assertFits(path + "[]", item));
    }
    if (value instanceof JsonObject map) {
      String below = SCHEMA.containsKey(path + "{}") ? "{}" : "";
      map.entries()
          .forEach(
              (name, entry) ->
                  assertFits(below.isEmpty() ? path + "." + name : path + "{}", entry));
      requiredBelow(path)
          .forEach(name -> assertThat(map.get(name)).as(path + "." + name).isPresent());
    }
  }

  private static List<String> requiredBelow(String path) {
    return SCHEMA.entrySet().stream()
        .filter(row -> row.getValue().containsKey("required"))
        .map(Map.Entry::getKey)
        .filter(field -> field.startsWith(path + "."))
        .map(field -> field.substring(path.length() + 1))
        .filter(name -> !name.contains("."))
        .toList();
  }
}
