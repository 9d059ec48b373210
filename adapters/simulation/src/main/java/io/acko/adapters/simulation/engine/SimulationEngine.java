package io.acko.adapters.simulation.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The discrete-event engine: a virtual clock, an event queue, a trace and a seed. */
public final class SimulationEngine {
  private static final int TRACE_KEPT = 400;

  private final Seed seed;
  private final VirtualClock clock = new VirtualClock();
  private final EventQueue queue = new EventQueue();
  private final Trace trace;
  private final List<Runnable> afterEvent = new ArrayList<>();

  public SimulationEngine(Seed seed) {
    this(seed, TRACE_KEPT);
  }

  /** Creates an engine that retains the given number of trace entries. */
  public SimulationEngine(Seed seed, int traceKept) {
    this.seed = seed;
    trace = new Trace(traceKept);
  }

  public Seed seed() {
    return seed;
  }

  public VirtualClock clock() {
    return clock;
  }

  public Instant now() {
    return clock.now();
  }

  public Trace trace() {
    return trace;
  }

  /** Schedules an action after a delay. */
  public void after(Duration wait, Runnable action) {
    queue.add(clock.elapsedMillis() + Math.max(0, wait.toMillis()), action);
  }

  /** Schedules an action at a time, or immediately if that time has passed. */
  public void at(Instant time, Runnable action) {
    Duration ahead = Duration.between(VirtualClock.START, time);
    long millis = ahead.toMillis() + (ahead.toNanosPart() % 1_000_000 == 0 ? 0 : 1);
    queue.add(Math.max(clock.elapsedMillis(), millis), action);
  }

  /** Adds a trace entry. */
  public void addTrace(String actor, String what, String subject) {
    trace.add(clock.elapsedMillis(), actor, what, subject);
  }

  /**
   * Adds a callback that runs after every event. Unlike a scheduled event, it does not affect the
   * run.
   */
  public void afterEachEvent(Runnable looking) {
    afterEvent.add(looking);
  }

  /** Runs all events within the given duration. */
  public void run(Duration wait) {
    long until = clock.elapsedMillis() + wait.toMillis();
    while (!queue.isEmptyUntil(until)) {
      step();
    }
    clock.advanceTo(until);
  }

  /** Runs events until the condition is true. Returns false on timeout. */
  public boolean runUntil(Condition condition, Duration within) {
    long until = clock.elapsedMillis() + within.toMillis();
    while (!condition.holds()) {
      if (queue.isEmptyUntil(until)) {
        clock.advanceTo(until);
        return condition.holds();
      }
      step();
    }
    return true;
  }

  private void step() {
    EventQueue.Event event = queue.take();
    clock.advanceTo(event.atMillis());
    event.action().run();
    afterEvent.forEach(Runnable::run);
  }

  /** A condition to wait for. */
  public interface Condition {
    boolean holds();
  }
}
