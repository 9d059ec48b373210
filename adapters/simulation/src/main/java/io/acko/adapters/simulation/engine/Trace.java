package io.acko.adapters.simulation.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The most recent events of a run, and a hash of all events for comparing runs. */
public final class Trace {
  private final @Nullable Entry[] ring;
  private long hash = 1;
  private long count;

  Trace(int kept) {
    ring = new Entry[kept];
  }

  void add(long atMillis, String actor, String what, String subject) {
    ring[(int) (count++ % ring.length)] = new Entry(atMillis, actor, what, subject);
    long words = ((31L * actor.hashCode()) + what.hashCode()) * 31 + subject.hashCode();
    hash = RandomStream.mix(hash ^ RandomStream.mix(atMillis * 31 + words));
  }

  public long hash() {
    return hash;
  }

  /** Returns the retained entries, oldest first. */
  public List<Entry> latest() {
    List<Entry> entries = new ArrayList<>();
    for (long i = Math.max(0, count - ring.length); i < count; i++) {
      Entry entry = ring[(int) (i % ring.length)];
      if (entry != null) {
        entries.add(entry);
      }
    }
    return entries;
  }

  /** One traced event. */
  public record Entry(long atMillis, String actor, String action, String subject) {
    @Override
    public String toString() {
      Duration at = Duration.ofMillis(atMillis);
      return String.format(
          "%02d:%02d:%02d.%03d %-24s %-12s %s",
          at.toHours(),
          at.toMinutesPart(),
          at.toSecondsPart(),
          at.toMillisPart(),
          actor,
          action,
          subject);
    }
  }
}
