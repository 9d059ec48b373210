package io.acko.application.port.runtime;

import io.acko.domain.api.Provisional;
import io.acko.domain.failure.Reading;
import java.time.Instant;

/** Evaluates cron expressions with five fields. */
@Provisional
public interface CronCalendar {

  /**
   * Returns the first scheduled time strictly after {@code after}. The result is unknown, with the
   * cause, if the expression or the time zone is invalid, or if no date matches. Never throws.
   */
  Reading<Instant> next(String expression, String timeZone, Instant after);
}
