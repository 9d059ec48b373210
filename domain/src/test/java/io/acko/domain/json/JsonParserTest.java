package io.acko.domain.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonParserTest {
  @Test
  void readsWhatThePrinterWrites() {
    JsonObject document =
        JsonObject.build()
            .put("a \"b\"", "<&>\\u0041\n\t\r\b\f\0 é,]}")
            .put("empty", JsonArray.of(JsonObject.EMPTY, JsonArray.EMPTY, JsonValue.of("")))
            .put("flags", JsonArray.of(JsonValue.of(true), JsonValue.of(false), JsonNull.NULL))
            .put("number", new JsonNumber(new BigDecimal("-12.5")))
            .build();

    assertThat(JsonParser.parse(JsonPrinter.print(document))).contains(document);
  }

  @Test
  void ignoresWhitespaceBetweenTokens() {
    assertThat(JsonParser.parse(" {\r\n\t\"a\" : [ 1 , true\n] , \" b \" : { } }\n"))
        .isPresent()
        .isEqualTo(JsonParser.parse("{\"a\":[1,true],\" b \":{}}"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{",
        "{\"a\"}",
        "{\"a\":1\"b\":2}",
        "[1,]",
        "[1 2]",
        "[\"a\"1]",
        "\"\\x\"",
        "{}x",
        "no"
      })
  void rejectsMalformedText(String text) {
    assertThat(JsonParser.parse(text)).isEmpty();
  }

  @Test
  void rejectsDeepNesting() {
    assertThat(JsonParser.parse("[".repeat(100_000))).isEmpty();
  }
}
