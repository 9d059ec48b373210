package io.acko.adapters.crd.mapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.acko.domain.Doc;
import io.acko.domain.PropertySeed;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.RandomDocuments;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonPatchesTest {
  private static final long SEED = PropertySeed.VALUE;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {a: 1}         | {a: 1}            | []
          {}             | {a: 1}            | [{op: add, path: /a, value: 1}]
          {a: 1}         | {}                | [{op: remove, path: /a}]
          {a: {x: 1}}    | {a: {x: 1, b: 1}} | [{op: add, path: /a/b, value: 1}]
          {a: null}      | {a: 1}            | [{op: replace, path: /a, value: 1}]
          {"a/b~c": 1}   | {"a/b~c": 2}      | [{op: replace, path: /a~1b~0c, value: 2}]
          {a: [1, 2, 3]} | {a: [1, 3]}       | [{op: remove, path: /a/1}]
          """)
  void diffContainsOnlyWhatChanged(String before, String after, String patch) {
    assertThat(JsonPatches.diff(Doc.of(before), Doc.of(after))).isEqualTo(operations(patch));
  }

  @Test
  void applyingTheDiffYieldsTheTarget() {
    RandomDocuments documents = new RandomDocuments(new Random(SEED));
    for (int i = 0; i < 5000; i++) {
      JsonObject before = documents.map(4);
      JsonObject after = documents.mutated(documents.mutated(before)).asMap();

      JsonArray patch = JsonPatches.diff(before, after);

      assertThat(JsonPatches.apply(before, patch))
          .as("-Dproperty.seed=%d, document %d: %s", SEED, i, patch)
          .isEqualTo(after);
      assertThat(patch.isEmpty()).isEqualTo(before.equals(after));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[{op: test, path: /a, value: 2}]",
        "[{op: test, path: /b, value: 1}]",
        "[{op: add, path: /b/c, value: 1}]",
        "[{op: replace, path: /b, value: 1}]",
        "[{op: remove, path: /b}]"
      })
  void applyRejectsFailedTestsAndMissingPaths(String patch) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> JsonPatches.apply(Doc.of("{a: 1}"), operations(patch)));
  }

  @Test
  void mergeRemovesNullsMergesObjectsAndReplacesArrays() {
    assertThat(
            JsonPatches.merge(
                Doc.of("{a: 1, b: {c: 1, d: 1}, e: [1, 2]}"),
                Doc.of("{a: null, b: {c: 2}, e: [3], f: {g: null}}")))
        .isEqualTo(Doc.of("{b: {c: 2, d: 1}, e: [3], f: {}}"));
  }

  private static JsonArray operations(String patch) {
    return Doc.of("{patch: " + patch + "}").list("patch");
  }
}
