package io.acko.adapters.crd.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MergeKeysTest {
  /** The expected values are the output of {@code kubectl label --local -o json}. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {<<: *a, x: 9}   | {x: 9, z: 1}
          {x: 9, <<: *a}   | {x: 1, z: 1}
          {<<: [*a, *b]}   | {w: 2, x: 1, z: 1}
          {<<: *a, <<: *b} | {w: 2, x: 2, z: 1}
          {<<: {k: 1}}     | {k: 1}
          """)
  void mergesAsKubectlDoes(String written, String expected) throws InvalidYamlException {
    assertThat(read(written).object()).isEqualTo(read(expected).object());
  }

  @Test
  void mergedFieldHasTheLineWhereItIsWritten() throws InvalidYamlException {
    assertThat(read("{<<: *b}").location("value.w")).isEqualTo("file:2");
  }

  @Test
  void mergeOfAScalarIsAnError() {
    assertThatThrownBy(() -> read("{<<: a}")).hasMessageContainingAll("file:3:", "needs a map");
  }

  private static ParsedResource read(String value) throws InvalidYamlException {
    return YamlCodec.read("file", "a: &a {x: 1, z: 1}\nb: &b {x: 2, w: 2}\nvalue: " + value)
        .getFirst();
  }
}
