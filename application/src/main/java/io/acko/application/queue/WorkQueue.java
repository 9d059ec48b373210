package io.acko.application.queue;

import io.acko.application.port.runtime.ReconcileExecutor;
import io.acko.application.port.runtime.ReconcileExecutor.WorkQueueState;
import io.acko.domain.plan.Requeue;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Tracks when each resource is due. Changes are coalesced, and a resource has at most one running
 * reconcile.
 *
 * <p>Not thread-safe: its loop synchronizes access.
 */
final class WorkQueue<K extends Comparable<K>> {
  /** How long a change waits for related changes. */
  static final Duration DEBOUNCE = Duration.ofMillis(100);

  /**
   * If the time goes back by more than this duration, the queue assumes that the clock was
   * adjusted.
   */
  static final Duration CLOCK_STEP_THRESHOLD = Duration.ofSeconds(5);

  /**
   * The longest time for which a loop sleeps on its timer. If the wall clock jumps forward,
   * resources become due before the timer fires. This limit ensures that the loop notices them
   * soon.
   */
  static final Duration MAX_TIMER = Duration.ofMinutes(1);

  /**
   * How long a loop waits before it checks a saturated executor again. The loop also checks
   * whenever a reconcile ends.
   */
  static final Duration SATURATED_RETRY = Duration.ofMillis(20);

  private final Map<K, Entry> entries = new TreeMap<>();

  /** Sorted by due time, because the first entry is needed after every reconcile. */
  private final TreeSet<DueTime<K>> dueTimes =
      new TreeSet<>(Comparator.comparing(DueTime<K>::at).thenComparing(DueTime::key));

  private final Duration spacing;

  /** The latest time that the queue has seen. It is used to detect that the clock was set back. */
  private Instant latest = Instant.MIN;

  /**
   * Creates an empty queue.
   *
   * @param spacing the minimum interval between two change-triggered reconciles of a resource
   */
  WorkQueue(Duration spacing) {
    this.spacing = spacing;
  }

  private record DueTime<K>(Instant at, K key) {}

  /**
   * The state of one resource. It has no due time while it is being reconciled.
   *
   * @param dirty whether it has changed since the last reconcile started
   * @param triggered whether the resource had changed before the last reconcile started; false if
   *     only a requeue caused that reconcile
   */
  private record Entry(
      Optional<Instant> due, boolean running, boolean dirty, boolean triggered, Instant started) {
    static final Entry NEW =
        new Entry(
            /* due= */ Optional.empty(),
            /* running= */ false,
            /* dirty= */ false,
            /* triggered= */ false,
            Instant.MIN);

    Entry changed() {
      return new Entry(due, running, /* dirty= */ true, triggered, started);
    }

    Entry startedAt(Instant now) {
      return new Entry(
          /* due= */ Optional.empty(),
          /* running= */ true,
          /* dirty= */ false,
          /* triggered= */ dirty,
          now);
    }

    Entry finished(Requeue requeue) {
      return new Entry(requeue.at(), /* running= */ false, dirty, triggered, started);
    }

    /** Sets the due time, unless the entry already has an earlier one. */
    Entry dueAt(Instant time) {
      boolean sooner = due.filter(now -> !now.isAfter(time)).isPresent();
      return sooner ? this : new Entry(Optional.of(time), running, dirty, triggered, started);
    }

    Entry earlierBy(Duration time) {
      Instant begun = started.equals(Instant.MIN) ? started : started.minus(time);
      return new Entry(due.map(at -> at.minus(time)), running, dirty, triggered, begun);
    }
  }

  /** Enqueues a resource that has changed. */
  void changed(K key, Instant now) {
    adjustForClock(now);
    Entry dirty = entries.getOrDefault(key, Entry.NEW).changed();
    put(key, dirty.running() ? dirty : dirty.dueAt(afterChange(dirty, now)));
  }

  /** Enqueues a resource without the debounce delay. */
  void enqueueNow(K key, Instant now) {
    changed(key, now);
    Optional.ofNullable(entries.get(key))
        .filter(entry -> !entry.running())
        .ifPresent(entry -> put(key, entry.dueAt(now)));
  }

  /** Returns the most overdue resource and marks it as running until {@link #finished}. */
  Optional<K> take(Instant now) {
    adjustForClock(now);
    Optional<K> next = first().filter(dueTime -> !dueTime.at().isAfter(now)).map(DueTime::key);
    next.ifPresent(key -> put(key, entries.getOrDefault(key, Entry.NEW).startedAt(now)));
    return next;
  }

  /**
   * Requeues a resource after its reconcile. If the resource changed during the reconcile, it can
   * be due earlier than {@code requeue} requests.
   */
  void finished(K key, Requeue requeue, Instant now) {
    adjustForClock(now);
    Entry entry = entries.get(key);
    if (entry == null || !entry.running()) {
      return;
    }
    Entry idle = entry.finished(requeue);
    put(key, entry.dirty() ? idle.dueAt(afterChange(idle, now)) : idle);
  }

  /** Removes a deleted resource, unless it has been enqueued again. */
  void forget(K key) {
    Entry entry = entries.get(key);
    if (entry != null && !entry.running() && entry.due().isEmpty()) {
      entries.remove(key);
    }
  }

  /** Returns the earliest due time. */
  Optional<Instant> nextDue() {
    return first().map(DueTime::at);
  }

  /** Takes the due resources and passes each to {@code start}, until the executor is saturated. */
  void startDue(ReconcileExecutor executor, Instant now, Consumer<K> start) {
    while (!executor.isSaturated()) {
      Optional<K> due = take(now);
      if (due.isEmpty()) {
        return;
      }
      start.accept(due.get());
    }
  }

  /**
   * Returns when the loop must call {@link #startDue} again, or {@code other} if that is earlier.
   * If a resource is already due, the executor was saturated, and the loop tries again shortly.
   */
  Optional<Instant> wakeUp(Requeue other, Instant now) {
    Instant limit = now.plus(MAX_TIMER);
    return new Requeue(nextDue().map(at -> at.isAfter(now) ? at : now.plus(SATURATED_RETRY)))
        .or(other)
        .at()
        .map(at -> at.isAfter(limit) ? limit : at);
  }

  private Optional<DueTime<K>> first() {
    return dueTimes.isEmpty() ? Optional.empty() : Optional.of(dueTimes.first());
  }

  private void put(K key, Entry entry) {
    Optional.ofNullable(entries.put(key, entry))
        .flatMap(Entry::due)
        .ifPresent(at -> dueTimes.remove(new DueTime<>(at, key)));
    entry.due().ifPresent(at -> dueTimes.add(new DueTime<>(at, key)));
  }

  /** Returns a snapshot for metrics. */
  WorkQueueState state(Instant now) {
    return new WorkQueueState(
        entries.size(),
        (int) entries.values().stream().filter(entry -> isDue(entry, now)).count(),
        (int) entries.values().stream().filter(Entry::running).count(),
        longest(
            entries.values().stream()
                .filter(entry -> isDue(entry, now))
                .flatMap(entry -> entry.due().stream()),
            now),
        longest(entries.values().stream().filter(Entry::running).map(Entry::started), now));
  }

  private static Duration longest(Stream<Instant> since, Instant now) {
    return since
        .map(begin -> Duration.between(begin, now))
        .filter(Duration::isPositive)
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  /**
   * Preserves the remaining delays when the clock is set back. Otherwise they would grow by the
   * size of the adjustment, which may be days.
   */
  private void adjustForClock(Instant now) {
    if (now.isBefore(latest) && now.isBefore(latest.minus(CLOCK_STEP_THRESHOLD))) {
      Duration back = Duration.between(now, latest);
      new TreeMap<>(entries).forEach((key, entry) -> put(key, entry.earlierBy(back)));
      latest = now;
    }
    latest = now.isAfter(latest) ? now : latest;
  }

  private static boolean isDue(Entry entry, Instant now) {
    return !entry.running() && entry.due().filter(due -> !due.isAfter(now)).isPresent();
  }

  /**
   * Returns when a changed resource is due. This is normally after the debounce delay. If a change
   * also triggered the previous reconcile, at least {@code spacing} must pass between the starts of
   * the two reconciles.
   */
  private Instant afterChange(Entry entry, Instant now) {
    Instant debounced = now.plus(DEBOUNCE);
    if (!entry.triggered()) {
      return debounced;
    }
    Instant spaced = entry.started().plus(spacing);
    return spaced.isAfter(debounced) ? spaced : debounced;
  }
}
