package io.acko.application.queue;

import io.acko.domain.plan.Requeue;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Which cluster is due when: at most one pass at a time for each, and many changes make one pass.
 *
 * <p>A plain value holder without threads; {@link ReconcileLoop} guards it.
 */
public final class WorkQueue {
  /** How long a change waits for others that come with it. */
  static final Duration GATHERING = Duration.ofMillis(100);

  /** A clock that goes back by more than this was set. */
  static final Duration BACKWARDS = Duration.ofSeconds(5);

  private final Map<ClusterKey, Entry> entries = new TreeMap<>();

  /** Those that are due some time, in that order: it is asked after every pass of every cluster. */
  private final TreeSet<Turn> turns =
      new TreeSet<>(Comparator.comparing(Turn::at).thenComparing(Turn::key));

  private final Duration spacing;
  private Instant latest = Instant.MIN;

  /**
   * Creates an empty queue.
   *
   * @param spacing the shortest time between two reconciles of a cluster that changes trigger
   */
  public WorkQueue(Duration spacing) {
    this.spacing = spacing;
  }

  private record Turn(Instant at, ClusterKey key) {}

  /** What is known of one cluster; one that runs is not due. */
  private record Entry(Optional<Instant> due, boolean running, boolean dirty, Instant started) {
    Entry dueAt(Instant time) {
      boolean sooner = due.filter(now -> !now.isAfter(time)).isPresent();
      return sooner ? this : new Entry(Optional.of(time), running, dirty, started);
    }

    Entry earlierBy(Duration time) {
      Instant begun = started.equals(Instant.MIN) ? started : started.minus(time);
      return new Entry(due.map(at -> at.minus(time)), running, dirty, begun);
    }
  }

  /** Something about a cluster changed. */
  public void changed(ClusterKey key, Instant now) {
    follow(now);
    Entry entry = entries.getOrDefault(key, new Entry(Optional.empty(), false, false, Instant.MIN));
    put(
        key,
        entry.running()
            ? new Entry(entry.due(), true, true, entry.started())
            : entry.dueAt(afterChange(entry, now)));
  }

  /** A change that waits for no others. */
  public void dueAtOnce(ClusterKey key, Instant now) {
    changed(key, now);
    Optional.ofNullable(entries.get(key))
        .filter(entry -> !entry.running())
        .ifPresent(entry -> put(key, entry.dueAt(now)));
  }

  /** Takes a cluster that is due, the longest due first; it runs until {@link #finished}. */
  public Optional<ClusterKey> take(Instant now) {
    follow(now);
    Optional<ClusterKey> next = first().filter(turn -> !turn.at().isAfter(now)).map(Turn::key);
    next.ifPresent(key -> put(key, new Entry(Optional.empty(), true, false, now)));
    return next;
  }

  /** A pass ended; a change that came meanwhile brings the next one forward. */
  public void finished(ClusterKey key, Requeue requeue, Instant now) {
    follow(now);
    Entry entry = entries.get(key);
    if (entry == null || !entry.running()) {
      return;
    }
    Entry idle = new Entry(requeue.at(), false, false, entry.started());
    put(key, entry.dirty() ? idle.dueAt(afterChange(idle, now)) : idle);
  }

  /** Drops a cluster that does not exist any more, unless it has changed since. */
  public void forget(ClusterKey key) {
    Entry entry = entries.get(key);
    if (entry != null && !entry.running() && entry.due().isEmpty()) {
      entries.remove(key);
    }
  }

  /** When the next cluster is due that does not run. */
  public Optional<Instant> nextDue() {
    return first().map(Turn::at);
  }

  private Optional<Turn> first() {
    return turns.isEmpty() ? Optional.empty() : Optional.of(turns.first());
  }

  private void put(ClusterKey key, Entry entry) {
    Optional.ofNullable(entries.put(key, entry))
        .flatMap(Entry::due)
        .ifPresent(at -> turns.remove(new Turn(at, key)));
    entry.due().ifPresent(at -> turns.add(new Turn(at, key)));
  }

  /** How it stands, for metrics; nothing is changed. */
  public WorkQueueState state(Instant now) {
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

  /** How many clusters are known, for a metric. */
  public int size() {
    return entries.size();
  }

  /**
   * Keeps every wait as long as it was when the clock is set back: else what is due in a minute
   * would be due a minute after the time from which it was set back, which may be days away.
   */
  private void follow(Instant now) {
    if (now.isBefore(latest) && now.isBefore(latest.minus(BACKWARDS))) {
      Duration back = Duration.between(now, latest);
      new TreeMap<>(entries).forEach((key, entry) -> put(key, entry.earlierBy(back)));
      latest = now;
    }
    latest = now.isAfter(latest) ? now : latest;
  }

  private static boolean isDue(Entry entry, Instant now) {
    return !entry.running() && entry.due().filter(due -> !due.isAfter(now)).isPresent();
  }

  private Instant afterChange(Entry entry, Instant now) {
    Instant gathered = now.plus(GATHERING);
    if (entry.started().equals(Instant.MIN)) {
      return gathered;
    }
    Instant spaced = entry.started().plus(spacing);
    return spaced.isAfter(gathered) ? spaced : gathered;
  }
}
