package io.acko.domain.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonNumberTest {
  @ParameterizedTest
  @CsvSource({
    "1e6,1000000",
    "1000000.0,1000000",
    "2592000,2592000",
    "1e19,10000000000000000000",
    "-0.0,0",
    "0e9,0",
    "1.50,1.5",
    "1e-7,0.0000001",
  })
  void printsWithoutExponent(String number, String text) {
    assertThat(new JsonNumber(new BigDecimal(number)).plain()).isEqualTo(text);
  }

  /** The largest double has 309 digits. */
  @Test
  void keepsExponentOfExtremeNumber() {
    assertThat(new JsonNumber(new BigDecimal("1e308")).plain()).hasSize(309);
    for (String number : new String[] {"1e999999999", "1e-999999999", "1e2147483647"}) {
      assertThat(new JsonNumber(new BigDecimal(number)).plain()).hasSizeLessThan(20);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "0",
    "7",
    "-7",
    "10",
    "1e3",
    "3.0",
    "1.5",
    "2147483647",
    "2147483648",
    "-2147483648",
    "-2147483649",
    "9999999999",
    "1e10",
    "1e30",
    "1e999999999",
    "1e2147483647",
    "1e-2147483647",
  })
  void convertsToIntLikeItsText(String number) {
    JsonNumber value = new JsonNumber(new BigDecimal(number));
    assertThat(value.asInteger()).isEqualTo(JsonValue.of(value.plain()).asInteger());
  }
}
