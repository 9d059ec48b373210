package io.acko.adapters.crd.cron;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.runtime.CronCalendar;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UnixCronCalendarTest {
  private final CronCalendar calendar = new UnixCronCalendar();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      0 2 * * *       | UTC              | 2026-01-31T01:59:59.900Z | 2026-01-31T02:00:00Z
      0 2 * * *       | UTC              | 2026-01-31T02:00:00Z     | 2026-02-01T02:00:00Z
      * * * * *       | UTC              | 2026-01-31T02:00:00.500Z | 2026-01-31T02:01:00Z
      */15 * * * *    | UTC              | 2026-01-31T23:50:00Z     | 2026-02-01T00:00:00Z
      0 2 * * *       | Asia/Kolkata     | 2026-01-31T00:00:00Z     | 2026-01-31T20:30:00Z
      0 0 * * 0       | UTC              | 2026-01-01T00:00:00Z     | 2026-01-04T00:00:00Z
      0 0 * * 7       | UTC              | 2026-01-01T00:00:00Z     | 2026-01-04T00:00:00Z
      0 0 * * MON-FRI | UTC              | 2026-01-02T00:00:00Z     | 2026-01-05T00:00:00Z
      0 0 15 * 1      | UTC              | 2026-01-12T00:00:00Z     | 2026-01-15T00:00:00Z
      0 0 29 2 *      | UTC              | 2026-01-01T00:00:00Z     | 2028-02-29T00:00:00Z
      0 4 * * *       | Europe/Berlin    | 2026-03-28T03:00:00Z     | 2026-03-29T02:00:00Z
      """)
  void returnsTheNextTime(String expression, String zone, Instant after, Instant next) {
    assertThat(calendar.next(expression, zone, after).known()).contains(next);
  }

  @Test
  void skipsATimeThatDaylightSavingOmits() {
    assertThat(
            calendar
                .next("30 2 * * *", "Europe/Berlin", Instant.parse("2026-03-28T01:30:00Z"))
                .known())
        .contains(Instant.parse("2026-03-30T00:30:00Z"));
  }

  @Test
  void runsOnceAtATimeThatDaylightSavingRepeats() {
    assertThat(
            calendar
                .next("30 2 * * *", "Europe/Berlin", Instant.parse("2026-10-25T00:30:00Z"))
                .known())
        .contains(Instant.parse("2026-10-26T01:30:00Z"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "@never",
        "0 0 2 * * *",
        "60 * * * *",
        "*/0 * * * *",
        "0 0 31 2 *",
        "a b c d e"
      })
  void explainsAnInvalidExpression(String expression) {
    assertThat(calendar.next(expression, "UTC", Instant.EPOCH).unknownReason())
        .hasValueSatisfying(reason -> assertThat(reason).isNotBlank().isNotEqualTo("null"));
  }

  @Test
  void explainsAnUnknownTimeZone() {
    assertThat(calendar.next("0 2 * * *", "Berlin", Instant.EPOCH).unknownReason())
        .hasValueSatisfying(reason -> assertThat(reason).contains("Berlin"));
  }

  @ParameterizedTest
  @CsvSource({
    "@daily,0 0 * * *",
    "0 2 ? * MON,0 2 * * 1",
    "0 */24 * * *,0 0 * * *",
    "5/60 * * * *,5 * * * *",
    "@every 2h,0 */2 * * *"
  })
  void acceptsWhatACronJobAccepts(String expression, String plain) {
    assertThat(calendar.next(expression, "UTC", Instant.EPOCH))
        .isEqualTo(calendar.next(plain, "UTC", Instant.EPOCH));
  }
}
