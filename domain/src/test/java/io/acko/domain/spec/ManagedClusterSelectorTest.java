package io.acko.domain.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The selector matches labels as {@code kubectl get -l} does. */
class ManagedClusterSelectorTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a=1             | a=1     | true",
        "a=1             | a=2     | false",
        "a=1             |         | false",
        "a == 1          | a=1     | true",
        "a!=1            | a=1     | false",
        "a!=1            | a=2     | true",
        "a!=1            |         | true",
        "a in (1, 2)     | a=2     | true",
        "a in (1,2)      | a=3     | false",
        "a in (1,2)      |         | false",
        "a notin (1,2)   | a=2     | false",
        "a notin (1,2)   | a=3     | true",
        "a notin (1,2)   |         | true",
        "a               | a=9     | true",
        "a               | b=9     | false",
        "!a              | a=9     | false",
        "! a             | b=9     | true",
        "a=              | a=      | true",
        "a=              | a=1     | false",
        "a=1,!b          | a=1     | true",
        "a=1,!b          | a=1;b=1 | false",
        "a in (1,2) , b  | a=1;b=1 | true",
        "x.io/a=1        | x.io/a=1| true",
        "in              | in=1    | true",
      })
  void matchesLabels(String selector, String labels, boolean fit) {
    Map<String, String> read =
        labels == null
            ? Map.of()
            : Arrays.stream(labels.split(";"))
                .map(one -> one.split("=", 2))
                .collect(Collectors.toMap(one -> one[0], one -> one[1]));
    assertThat(ManagedClusterSelector.parse(selector).orElseThrow().selects(read)).isEqualTo(fit);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a b", "=1", "a=1,", ",a", "a=1 b=2", "a in 1", "a in (1", "a:1", "a=-1", "a=1=2"})
  void rejectsMalformedSelector(String text) {
    assertThat(ManagedClusterSelector.parse(text)).isEmpty();
  }

  @Test
  void blankSelectorSelectsAll() {
    assertThat(ManagedClusterSelector.parse(" ")).contains(ManagedClusterSelector.ALL);
    assertThat(ManagedClusterSelector.ALL.selects(Map.of())).isTrue();
  }
}
