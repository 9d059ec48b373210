package io.acko.domain.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonDiffTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"{a: [1, 3]} | a[1]", "{a: [1]} | a", "{} | a"})
  void namesAListItemOnlyIfTheListKeepsItsLength(String after, String path) {
    assertThat(JsonDiff.between(Doc.of("{a: [1, 2]}"), Doc.of(after))).containsExactly(path);
  }
}
