package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Delivers changes to watchers with random delays.
 *
 * <p>Order is preserved within a kind but not across kinds. A dropped watch resumes and may repeat
 * events, or relists if its version was compacted.
 */
public final class WatchHub {
  private static final Duration LONGEST_LIST = Duration.ofMillis(300);

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final RandomStream random;
  private final WatchHistory history;
  private final List<Subscription> feeds = new ArrayList<>();
  private final Map<String, Duration> delays = new TreeMap<>();
  private Duration longestDelay = Duration.ofMillis(80);
  private Duration behind = Duration.ZERO;
  private int repeated;
  private int drops;
  private boolean coalescing;

  public WatchHub(SimulationEngine engine, ObjectStore store) {
    this.engine = engine;
    this.store = store;
    this.random = engine.seed().stream("watches");
    this.history = new WatchHistory(engine, store);
    store.listen(history);
    store.listen(change -> List.copyOf(feeds).forEach(feed -> feed.changed(change)));
  }

  /** Sets the maximum delay for all kinds. */
  public void delayUpTo(Duration longest) {
    longestDelay = longest;
    delays.clear();
  }

  /** Sets the maximum delay for one kind. */
  public void delayUpTo(String kind, Duration longest) {
    delays.put(kind, longest);
  }

  /** Makes new connections reach an API server that lags by the given time. */
  public void setServerLag(Duration lag) {
    behind = lag;
  }

  /** Sets how many versions a resumed watch repeats. */
  public void repeat(int versions) {
    repeated = versions;
  }

  /** Sets whether only the last of several pending changes of an object is delivered. */
  public void coalesce(boolean on) {
    coalescing = on;
  }

  /** Drops all watches of a kind. They reconnect after the given time. */
  public void drop(String kind, Duration absence) {
    List.copyOf(feeds).stream()
        .filter(feed -> feed.kind.equals(kind))
        .forEach(feed -> feed.drop(absence));
  }

  /** Returns the number of dropped watches. */
  public int drops() {
    return drops;
  }

  /** Lists and watches a kind until the result is closed. */
  public Subscription watch(String kind, Watcher watcher) {
    Subscription feed = new Subscription(kind, watcher);
    engine.after(random.between(Duration.ZERO, LONGEST_LIST), feed::begin);
    return feed;
  }

  /** Receives the list and the changes of a kind. */
  public interface Watcher {
    void listed(String kind, Collection<StoredObject> objects, long version);

    void changed(StoreChange change);
  }

  /** One watch of one kind. */
  public final class Subscription {
    private final String kind;
    private final Watcher watcher;
    private final Map<ObjectKey, StoreChange> latest = new TreeMap<>();

    /** The time of the latest scheduled delivery. No later event is delivered before it. */
    private Instant last = Instant.MIN;

    private boolean open = true;

    /** The resourceVersion that was last delivered, from which a dropped watch resumes. */
    private long seen;

    /** Rises at each drop, so that the pending events of the old connection are discarded. */
    private int connection;

    Subscription(String kind, Watcher watcher) {
      this.kind = kind;
      this.watcher = watcher;
    }

    /** Stops delivery, including of pending events. */
    public void close() {
      open = false;
      feeds.remove(this);
    }

    private void begin() {
      if (!open) {
        return;
      }
      feeds.add(this);
      Duration lag = behind;
      long version = lag.isZero() ? store.version() : history.versionAt(engine.now().minus(lag));
      Collection<StoredObject> snapshot =
          lag.isZero() ? List.copyOf(store.list(kind)) : history.list(kind, version);
      deliver(
          Duration.ZERO,
          () -> {
            seen = version;
            watcher.listed(kind, snapshot, version);
          });
      history.since(kind, version).forEach(change -> deliver(change, lag));
    }

    private void changed(StoreChange change) {
      if (change.isOf(kind)) {
        deliver(change, Duration.ZERO);
      }
    }

    private void drop(Duration absence) {
      connection++;
      drops++;
      latest.clear();
      feeds.remove(this);
      engine.addTrace("watch", "dropped", kind);
      engine.after(absence, this::reconnect);
    }

    private void reconnect() {
      if (!open || feeds.contains(this)) {
        return;
      }
      if (!history.reaches(seen) || !behind.isZero()) {
        engine.addTrace("watch", "gone", kind);
        begin();
        return;
      }
      feeds.add(this);
      List<StoreChange> missed = history.since(kind, seen - repeated);
      missed.forEach(change -> deliver(change, Duration.ZERO));
    }

    private void deliver(StoreChange change, Duration lag) {
      latest.put(change.key(), change);
      deliver(
          lag,
          () -> {
            StoreChange newest = latest.getOrDefault(change.key(), change);
            boolean skipped = coalescing && newest.after().version() > change.after().version();
            if (!skipped) {
              seen = change.after().version();
              watcher.changed(change);
            }
          });
    }

    private void deliver(Duration lag, Runnable delivery) {
      Duration longest = delays.getOrDefault(kind, longestDelay);
      Instant drawn = engine.now().plus(lag).plus(random.between(Duration.ofMillis(1), longest));
      last = drawn.isAfter(last) ? drawn : last;
      int mine = connection;
      engine.at(
          last,
          () -> {
            if (open && mine == connection) {
              delivery.run();
            }
          });
    }
  }
}
