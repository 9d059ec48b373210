package io.acko.adapters.crd.cron;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import io.acko.application.port.runtime.CronCalendar;
import io.acko.domain.failure.Reading;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;

/** Evaluates cron expressions with cron-utils. */
public final class UnixCronCalendar implements CronCalendar {
  @Override
  public Reading<Instant> next(String expression, String timeZone, Instant after) {
    try {
      CronParser parser =
          new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));
      return ExecutionTime.forCron(parser.parse(expression))
          .nextExecution(after.truncatedTo(ChronoUnit.SECONDS).atZone(ZoneId.of(timeZone)))
          .map(ZonedDateTime::toInstant)
          .<Reading<Instant>>map(Reading.Known::new)
          .orElseGet(() -> new Reading.Unknown<>("no date matches it"));
    } catch (RuntimeException e) {
      return new Reading.Unknown<>(String.valueOf(e.getMessage()));
    }
  }
}
