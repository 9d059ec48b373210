package io.acko.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SortedSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredValuesTest {
  private static final String CLUSTER =
      """
      {"kind": "AerospikeCluster",
       "metadata": {"name": "demo", "generation": 7, "uid": "00000000-1111-2222-3333-444444444444",
         "creationTimestamp": "2030-01-01T00:00:00Z",
         "annotations": {"acko.io/config-hash": "abc", "acko.io/operator-namespace": "acko-dpgnh"}},
       "spec": {"size": 3, "args": ["x", "y"], "storage": {}},
       "snapshot": "{\\"resourceVersion\\":\\"382\\"}",
       "status": {"podIP": "10.0.0.9"}}
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          -1111-          | -abcd-          | true
          2030-01-01      | 2031-02-03      | true
          "generation": 7 | "generation": 8 | true
          10.0.0.9        | 10.0.0.8        | true
          382             | 377             | true
          acko-dpgnh      | acko-qjjmv      | true
          operator-name   | other-name      | false
          podIP           | address         | false
          "abc"           | "abd"           | false
          config-hash     | other-hash      | false
          "size": 3       | "size": "3"     | false
          "x", "y"        | "y", "x"        | false
          , "storage": {} | ''              | false
          """)
  void onlyWhatVariesBetweenRunsIsIgnored(String text, String replacement, boolean same) {
    assertThat(CLUSTER).contains(text);

    assertThat(values(CLUSTER.replace(text, replacement)).equals(values(CLUSTER))).isEqualTo(same);
  }

  private static SortedSet<String> values(String json) {
    return StoredValues.of(List.of(FrozenRelease.parse(json)));
  }
}
