package io.acko.domain.spec;

import io.acko.domain.json.JsonObject;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A weekly period, in UTC, during which ready pods may be disrupted.
 *
 * @param days the days on which the window opens
 * @param start the start time
 * @param length the duration, which may extend into the following days
 */
public record MaintenanceWindow(Set<DayOfWeek> days, LocalTime start, Duration length) {
  private static final Duration MAX_DURATION = Duration.ofDays(7);

  public MaintenanceWindow {
    days = Set.copyOf(days);
  }

  /**
   * Parses {@code {days: [Sat, Sun], start: "22:00", duration: "4h"}}; empty if it is malformed.
   * Without days, the window opens every day.
   */
  public static Optional<MaintenanceWindow> read(JsonObject window) {
    Set<DayOfWeek> days = new TreeSet<>();
    for (String text : window.list("days").texts()) {
      Optional<DayOfWeek> day = day(text);
      if (day.isEmpty()) {
        return Optional.empty();
      }
      days.add(day.get());
    }
    Set<DayOfWeek> all = days.isEmpty() ? Set.of(DayOfWeek.values()) : days;
    try {
      LocalTime start = LocalTime.parse(window.text("start").orElse(""));
      Duration length =
          Duration.parse("PT" + window.text("duration").orElse("").toUpperCase(Locale.ROOT));
      boolean valid = length.isPositive() && length.compareTo(MAX_DURATION) <= 0;
      return valid ? Optional.of(new MaintenanceWindow(all, start, length)) : Optional.empty();
    } catch (DateTimeException unreadable) {
      return Optional.empty();
    }
  }

  private static Optional<DayOfWeek> day(String text) {
    return Stream.of(DayOfWeek.values())
        .filter(day -> text.length() >= 3 && day.name().startsWith(text.toUpperCase(Locale.ROOT)))
        .findFirst();
  }

  /** Returns whether the window is open at this time. */
  public boolean isOpen(Instant time) {
    return start(time).filter(begun -> time.isBefore(begun.plus(length))).isPresent();
  }

  /** Returns the first start of the window strictly after this time. */
  Instant opensAfter(Instant time) {
    ZonedDateTime at = time.atZone(ZoneOffset.UTC);
    ZonedDateTime next = at.with(start);
    while (!next.isAfter(at) || !days.contains(next.getDayOfWeek())) {
      next = next.plusDays(1);
    }
    return next.toInstant();
  }

  /** Returns the most recent start of the window. */
  private Optional<Instant> start(Instant time) {
    ZonedDateTime at = time.atZone(ZoneOffset.UTC);
    for (int back = 0; back <= 7; back++) {
      ZonedDateTime begun = at.minusDays(back).with(start);
      if (!begun.isAfter(at) && days.contains(begun.getDayOfWeek())) {
        return Optional.of(begun.toInstant());
      }
    }
    return Optional.empty();
  }
}
