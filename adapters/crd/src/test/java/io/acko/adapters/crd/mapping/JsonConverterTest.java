package io.acko.adapters.crd.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.json.JsonNumber;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.math.BigDecimal;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

class JsonConverterTest {
  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  @Test
  void randomDocumentsRoundTrip() {
    for (int seed = 0; seed < 2000; seed++) {
      JsonValue document = new RandomStatusGenerator(seed).value(4);
      assertThat(JsonConverter.read(JsonConverter.toTree(document)))
          .as("seed %d", seed)
          .isEqualTo(document);
      assertThat(JsonConverter.read(JsonConverter.toJava(document)))
          .as("seed %d", seed)
          .isEqualTo(document);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"1e6", "1000000", "1000000.0", "1.0E+6"})
  void equalNumbersHaveOneRepresentation(String text) {
    JsonNode node = JSON.unmarshal("{\"n\": " + text + "}", JsonNode.class);
    JsonValue number = JsonConverter.read(node).asMap().get("n").orElseThrow();
    assertThat(number).isEqualTo(JsonValue.of(1_000_000));
    assertThat(JsonConverter.toTree(number).toString()).isEqualTo("1000000");
  }

  @Test
  void integersOfAnySizeStayIntegers() {
    assertThat(JsonConverter.toJava(JsonValue.of(3))).isEqualTo(3);
    assertThat(JsonConverter.toJava(JsonValue.of(4_294_967_296L))).isEqualTo(4_294_967_296L);
    BigInteger big = new BigInteger("12345678901234567890123");
    assertThat(JsonConverter.toJava(new JsonNumber(new BigDecimal(big)))).isEqualTo(big);
    assertThat(JsonConverter.toJava(JsonValue.of(Long.MIN_VALUE)))
        .isEqualTo(BigInteger.valueOf(Long.MIN_VALUE));
  }

  @Test
  void hugeNumbersAndNanBecomeStrings() {
    BigDecimal huge = new BigDecimal("1e999999999");
    assertThat(JsonConverter.read(huge)).isEqualTo(new JsonString("1E+999999999"));
    assertThat(JsonConverter.read(JsonNodeFactory.instance.numberNode(huge)))
        .isEqualTo(new JsonString("1E+999999999"));
    assertThat(JsonConverter.read(Double.NaN)).isEqualTo(new JsonString("NaN"));
  }
}
