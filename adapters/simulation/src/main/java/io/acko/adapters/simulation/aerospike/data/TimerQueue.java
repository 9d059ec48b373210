package io.acko.adapters.simulation.aerospike.data;

import java.util.PriorityQueue;

/** Scheduled actions, ordered by time and then by insertion. The caller advances the time. */
public final class TimerQueue {
  private record Due(long at, long order, Runnable action, boolean isQuiet)
      implements Comparable<Due> {
    @Override
    public int compareTo(Due other) {
      int byTime = Long.compare(at, other.at);
      return byTime != 0 ? byTime : Long.compare(order, other.order);
    }
  }

  private final PriorityQueue<Due> due = new PriorityQueue<>();
  private long order;
  private long now;
  private Runnable onActivity = () -> {};

  public long now() {
    return now;
  }

  /** Schedules an action, no earlier than now. */
  public void at(long time, Runnable action) {
    due.add(new Due(Math.max(now, time), order++, action, /* isQuiet= */ false));
  }

  /** Schedules an action that only looks at the model, and so is no activity. */
  public void quietlyAt(long time, Runnable action) {
    due.add(new Due(Math.max(now, time), order++, action, /* isQuiet= */ true));
  }

  /** Sets the callback that runs whenever the model may have changed. */
  public void onActivity(Runnable callback) {
    onActivity = callback;
  }

  /** Reports a change of the model that no scheduled action has made. */
  public void noteActivity() {
    onActivity.run();
  }

  /** Runs all actions due by {@code time}. */
  public void runUntil(long time) {
    Due next = due.peek();
    while (next != null && next.at() <= time) {
      due.remove();
      now = next.at();
      next.action().run();
      if (!next.isQuiet()) {
        noteActivity();
      }
      next = due.peek();
    }
    now = Math.max(now, time);
  }
}
