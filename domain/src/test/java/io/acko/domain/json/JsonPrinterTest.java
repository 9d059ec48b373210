package io.acko.domain.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import org.junit.jupiter.api.Test;

class JsonPrinterTest {

  @Test
  void sortsKeysAndEscapesLikeAcko() {
    JsonObject map =
        JsonObject.build()
            .put("b", "<&>\"\\\n\u0001")
            .put("a", JsonArray.of(JsonValue.of(1), JsonNull.NULL, JsonValue.of(true)))
            .build();
    assertThat(JsonPrinter.print(map))
        .isEqualTo("{\"a\":[1,null,true],\"b\":\"\\u003c\\u0026\\u003e\\\"\\\\\\n\\u0001\"}");
  }

  @Test
  void equalNumbersHaveEqualDigests() {
    assertThat(JsonDigest.of(new JsonNumber(new BigDecimal("1e6"))))
        .isEqualTo(JsonDigest.of(JsonValue.of(1_000_000)))
        .hasSize(16);
    assertThat(new JsonNumber(new BigDecimal("0.00"))).isEqualTo(JsonValue.of(0));
  }

  @Test
  void overlaysMapsDeeplyAndReplacesEverythingElse() {
    JsonObject below =
        JsonObject.build()
            .put("m", JsonObject.build().put("x", 1).put("y", 2).build())
            .put("l", JsonArray.of(JsonValue.of(1)))
            .build();
    JsonObject above =
        JsonObject.build()
            .put("m", JsonObject.build().put("y", 3).build())
            .put("l", JsonArray.of(JsonValue.of(2)))
            .build();
    assertThat(JsonPrinter.print(below.overlaidBy(above)))
        .isEqualTo("{\"l\":[2],\"m\":{\"x\":1,\"y\":3}}");
  }
}
