package io.acko.adapters.kubernetes.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeAffinityMatcherTest {
  private static final List<JsonObject> NODES =
      List.of(node("a", "eu", "1"), node("b", "eu", "2"), node("c", "us", "3"));

  private static JsonObject node(String name, String zone, String disks) {
    return JsonObject.build()
        .put(
            "metadata",
            JsonObject.build()
                .put("name", name)
                .put("labels", JsonObject.ofTexts(Map.of("zone", zone, "disks", disks)))
                .build())
        .build();
  }

  private static JsonObject selector(String field, String key, String operator, String value) {
    JsonObject one =
        JsonObject.build()
            .put("key", key)
            .put("operator", operator)
            .put("values", JsonArray.of(JsonValue.of(value)))
            .build();
    JsonObject term = JsonObject.build().put(field, JsonArray.of(one)).build();
    return JsonObject.build().put("nodeSelectorTerms", JsonArray.of(term)).build();
  }

  @ParameterizedTest
  @CsvSource({
    "matchExpressions, zone, In, eu, a b",
    "matchExpressions, zone, NotIn, eu, c",
    "matchExpressions, zone, Exists, '', a b c",
    "matchExpressions, rack, DoesNotExist, '', a b c",
    "matchExpressions, rack, In, x, ''",
    "matchExpressions, disks, Gt, 1, b c",
    "matchExpressions, disks, Lt, 2, a",
    "matchExpressions, zone, Like, eu, ''",
    "matchFields, metadata.name, In, b, b",
    "matchFields, metadata.name, NotIn, b, a c"
  })
  void termSelectsMatchingNodes(
      String field, String key, String operator, String value, String names) {
    assertThat(
            String.join(
                " ", NodeAffinityMatcher.of(selector(field, key, operator, value)).matching(NODES)))
        .isEqualTo(names);
  }

  @ParameterizedTest
  @CsvSource({
    "matchExpressions, disks, In, 2, b",
    "matchExpressions, zone, In, eu,",
    "matchExpressions, kubernetes.io/hostname, In, deleted, deleted",
    "matchFields, metadata.name, In, deleted, deleted",
    "matchExpressions, topology.kubernetes.io/zone, In, empty-zone,"
  })
  void findsTheOnlyNodeEvenIfItWasDeleted(
      String field, String key, String operator, String value, String node) {
    assertThat(NodeAffinityMatcher.of(selector(field, key, operator, value)).onlyNode(NODES))
        .isEqualTo(Optional.ofNullable(node));
  }
}
