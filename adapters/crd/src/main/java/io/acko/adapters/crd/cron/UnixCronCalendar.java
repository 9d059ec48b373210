package io.acko.adapters.crd.cron;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import io.acko.application.port.runtime.CronCalendar;
import io.acko.domain.failure.Reading;
import io.acko.domain.spec.CircuitBreakerOverrides;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Evaluates cron expressions with the cron-utils library. It also supports forms that a Kubernetes
 * CronJob accepts, such as {@code @daily} and {@code @every 2h}.
 */
public final class UnixCronCalendar implements CronCalendar {
  private static final Map<String, String> MACROS =
      Map.of(
          "@yearly",
          "0 0 1 1 *",
          "@annually",
          "0 0 1 1 *",
          "@monthly",
          "0 0 1 * *",
          "@weekly",
          "0 0 * * 0",
          "@daily",
          "0 0 * * *",
          "@midnight",
          "0 0 * * *",
          "@hourly",
          "0 * * * *");
  private static final CronParser PARSER =
      new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));

  /** Matches a step such as {@code 5-30/10}. Group 1 is the start, and group 3 is the step size. */
  private static final Pattern STEP = Pattern.compile("(\\*|\\w++)(-\\w++)?/(\\d{1,9})");

  /**
   * The lowest value of each cron field: minute, hour, day of the month, month, day of the week.
   */
  private static final int[] FIRST = {0, 0, 1, 1, 0};

  /** The highest value of each cron field, in the same order. */
  private static final int[] LAST = {59, 23, 31, 12, 6};

  @Override
  public Reading<Instant> next(String expression, String timeZone, Instant after) {
    if (expression.startsWith("@every ")) {
      return nextMultiple(expression.substring("@every ".length()), after);
    }
    try {

      return ExecutionTime.forCron(PARSER.parse(plain(expression.strip())))
          .nextExecution(after.truncatedTo(ChronoUnit.SECONDS).atZone(ZoneId.of(timeZone)))
          .map(ZonedDateTime::toInstant)
          .<Reading<Instant>>map(Reading.Known::new)
          .orElseGet(() -> new Reading.Unknown<>("no date matches it"));
    } catch (RuntimeException e) {
      return new Reading.Unknown<>(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Returns the next time of an {@code @every} schedule. Intervals count from 1970, so that the
   * times do not depend on when the operator started.
   */
  private static Reading<Instant> nextMultiple(String interval, Instant after) {
    long seconds =
        60 * CircuitBreakerOverrides.duration(interval).map(Duration::toMinutes).orElse(0L);
    return seconds == 0
        ? new Reading.Unknown<>("@every needs an interval of at least 1m")
        : new Reading.Known<>(
            Instant.ofEpochSecond((after.getEpochSecond() / seconds + 1) * seconds));
  }

  /**
   * Rewrites an expression for cron-utils. A step that exceeds the range of its field selects only
   * the first value: for example, the minutes {@code 5/90} become {@code 5}.
   */
  private static String plain(String expression) {
    String[] fields = MACROS.getOrDefault(expression, expression).replace('?', '*').split("\\s+");
    for (int i = 0; i < Math.min(fields.length, FIRST.length); i++) {
      int first = FIRST[i];
      int span = LAST[i] - first;
      fields[i] =
          STEP.matcher(fields[i])
              .replaceAll(
                  step ->
                      Integer.parseInt(step.group(3)) > span
                          ? step.group(1).replace("*", String.valueOf(first))
                          : step.group());
    }
    return String.join(" ", fields);
  }
}
