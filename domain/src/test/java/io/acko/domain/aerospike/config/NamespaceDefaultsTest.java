package io.acko.domain.aerospike.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterDefaults;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamespaceDefaultsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1 | {} | 120",
        "0 | {} | unset",
        "1 | {nsup-period: 0} | 0",
        "1 | {allow-ttl-without-nsup: true} | unset"
      })
  void onlyNewClustersGetAnNsupPeriod(int defaults, String namespace, String expected) {
    JsonObject config =
        NamespaceDefaults.addTo(
            Doc.of("{namespaces: [" + namespace + "]}"), new ClusterDefaults("demo", defaults));

    assertThat(config.objects("namespaces").map(one -> one.text("nsup-period").orElse("unset")))
        .containsExactly(expected);
  }
}
