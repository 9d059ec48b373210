package io.acko.domain.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FieldPathTest {
  private static final JsonObject DOCUMENT =
      Doc.of(
          """
          {spec: {racks: [{id: 7, zone: a}, {name: b, items: [x]}], labels: {"a.b/c": 1, "t x": 2}}}
          """);

  @ParameterizedTest
  @CsvSource({
    "spec.racks[0].id,7",
    "spec.racks[1].items[0],x",
    "spec.labels[\"a.b/c\"],1",
    "spec.labels.t x,2"
  })
  void resolvesValue(String path, String value) {
    assertThat(FieldPath.parse(path).in(DOCUMENT).flatMap(JsonValue::asText)).contains(value);
  }

  @ParameterizedTest
  @CsvSource({"spec.racks[2].id,2", "spec.racks.id,2", "x,0", "spec.racks[0].id.more,4"})
  void countsExistingSteps(String path, int steps) {
    assertThat(FieldPath.parse(path).in(DOCUMENT)).isEmpty();
    assertThat(FieldPath.parse(path).existingSteps(DOCUMENT)).isEqualTo(steps);
  }

  @Test
  void identifiesListItemsByName() {
    assertThat(FieldPath.parse("spec.racks[0].zone").identity(DOCUMENT))
        .isEqualTo("/spec/racks/id=7/zone");
    assertThat(FieldPath.parse("spec.racks[1].items[0]").identity(DOCUMENT))
        .isEqualTo("/spec/racks/name=b/items/[0]");
  }

  @ParameterizedTest
  @CsvSource({"name,a.name", "t x,a.t x", "a.b/c,a[\"a.b/c\"]", "[x,a[\"[x\"]"})
  void quotesKeysSoThatPathsRoundTrip(String name, String path) {
    assertThat(FieldPath.entry("a", name)).isEqualTo(path);
    JsonObject document =
        JsonObject.build().put("a", JsonObject.build().put(name, 1).build()).build();
    assertThat(FieldPath.parse(path).in(document)).contains(JsonValue.of(1));
  }
}
