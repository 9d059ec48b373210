package io.acko.adapters.kubernetes.read;

import io.acko.domain.observation.ObservedEvent;
import io.acko.domain.spec.Uid;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Limits how often the operator lists Events. After an initial burst, the lists may take about a
 * tenth of the time. For example, lists that take 100 ms are allowed once per second.
 *
 * <p>The API server has no cache or index for Events, so each list scans all Events of a namespace.
 * Without a limit, the cost of creating many clusters would grow with the square of their number.
 * Events only explain a wait, so a skipped list delays a message and never an action.
 */
final class EventListThrottle {
  private static final int COST_FACTOR = 10;
  private static final Duration MAX_COST = Duration.ofSeconds(10);
  private static final Duration BURST = Duration.ofSeconds(30);
  private static final int MAX_OBJECTS = 2_000;

  private final LongSupplier nanoTime;

  /**
   * The last Events read for each object. They are returned while lists are skipped, so that a
   * reported cause does not disappear.
   */
  private final SequencedMap<Uid, List<ObservedEvent>> lastRead = new LinkedHashMap<>();

  /** The nanoseconds that the next list adds to {@link #usedUntil}. */
  private long cost;

  /**
   * A time that each list moves further into the future. While it is more than {@link #BURST} ahead
   * of the clock, lists are skipped.
   */
  private long usedUntil;

  EventListThrottle(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.usedUntil = nanoTime.getAsLong();
  }

  /**
   * Lists the Events of an object, or returns those that were last read if the limit is reached.
   */
  Optional<List<ObservedEvent>> read(Uid object, Supplier<Optional<List<ObservedEvent>>> list) {
    long begin = nanoTime.getAsLong();
    if (!admit(begin)) {
      return lastRead(object);
    }
    Optional<List<ObservedEvent>> events = list.get();
    record(object, events, nanoTime.getAsLong() - begin);
    return events;
  }

  /**
   * Returns whether a list may start now. The list is counted in advance, with the cost of the
   * previous list, so that concurrent lists are limited too.
   */
  private synchronized boolean admit(long now) {
    long used = Math.max(0, usedUntil - now);
    if (used > BURST.toNanos()) {
      return false;
    }
    usedUntil = now + used + cost;
    return true;
  }

  private synchronized Optional<List<ObservedEvent>> lastRead(Uid object) {
    return Optional.ofNullable(lastRead.get(object));
  }

  private synchronized void record(Uid object, Optional<List<ObservedEvent>> events, long took) {
    cost = Math.min(COST_FACTOR * took, MAX_COST.toNanos());
    events.ifPresent(found -> lastRead.putLast(object, found));
    if (lastRead.size() > MAX_OBJECTS) {
      lastRead.pollFirstEntry();
    }
  }
}
