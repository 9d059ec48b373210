package io.acko.adapters.simulation.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepeatedAdviceOracleTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "raise filesize|true",
        "set filesize to 376M|true",
        "set filesize to 456M|false",
        "raise spec.size to 4|true",
        "raise spec.size to 5|false",
        "revert the edit, raise spec.size to 4, then repeat the edit|false"
      })
  void comparesTheAdviceWithTheSpec(String advice, boolean repeated) {
    assertThat(RepeatedAdviceOracle.repeats(advice, spec(4, 376), spec(3, 256)))
        .isEqualTo(repeated);
  }

  private static JsonObject spec(int size, long fileMebibytes) {
    JsonObject engine = JsonObject.build().put("filesize", fileMebibytes << 20).build();
    JsonArray namespaces = JsonArray.of(JsonObject.build().put("storage-engine", engine).build());
    return JsonObject.build()
        .put("size", size)
        .put("aerospikeConfig", JsonObject.build().put("namespaces", namespaces).build())
        .build();
  }
}
