package io.acko.bootstrap.lifecycle;

import io.acko.application.port.runtime.ReconcileExecutor;
import io.acko.application.port.runtime.TimeSource;
import io.acko.domain.spec.ClusterKey;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs each reconcile on a virtual thread, and scheduled wake-ups on one timer thread.
 *
 * <p>While threads wait for a CPU or API requests wait to be sent, the executor reports that it is
 * saturated, so that further reconciles wait. Otherwise, when a thousand clusters are due together,
 * their requests would time out and healthy Aerospike nodes would be reported as unreachable.
 *
 * <p>The number of reconciles is limited only during a short warm-up. With a permanent limit,
 * reconciles that wait for unresponsive nodes could block all others.
 *
 * <p>The executor also runs polls, which query the Aerospike nodes between two reconciles. A poll
 * sends no API request, so it waits only for a CPU.
 *
 * <p>The timer reads the clock every second, because the clock can be adjusted and the machine can
 * be suspended.
 */
public final class VirtualThreadReconcileExecutor implements ReconcileExecutor, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(VirtualThreadReconcileExecutor.class);
  private static final Duration TICK_INTERVAL = Duration.ofSeconds(1);

  /**
   * A reconcile that exceeds its timeout is interrupted. It then has this much time to write its
   * status before it is interrupted again.
   */
  private static final Duration INTERRUPT_AGAIN = Duration.ofSeconds(30);

  /** How long {@link #close} waits for the reconciles that it has interrupted. */
  private static final Duration AFTER_INTERRUPT = Duration.ofSeconds(2);

  /** No further reconcile starts while more virtual threads than this wait for a CPU. */
  private static final int MAX_RUNNABLE = 4;

  /**
   * How long concurrency is limited after the first task starts. The first reconciles load classes
   * and can use a CPU for seconds. Virtual threads are not preempted, so the node queries of
   * concurrent reconciles would time out.
   */
  private static final Duration WARM_UP = Duration.ofSeconds(10);

  /**
   * At the start of the warm-up, a reconcile starts only if no task (a reconcile or a poll) is
   * running. Each time this many tasks have ended, the limit rises by one. Polls count towards the
   * limit, but do not wait for it.
   */
  private static final int WARM_UP_STEP = 8;

  /**
   * A poll waits while more threads than this wait for a CPU. The limit is higher than {@link
   * #MAX_RUNNABLE}, so that polls start before reconciles.
   */
  private static final int MAX_RUNNABLE_FOR_POLL = 16;

  private static final Duration CPU_WAIT = Duration.ofMillis(2);

  private final VirtualThreadSchedulerMXBean scheduler =
      ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
  private final ExecutorService starter =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("acko-poll-starter").factory());
  private final TimeSource time;
  private final BooleanSupplier requestsWait;
  private final Duration reconcileTimeout;
  private final Duration gracePeriod;
  private final AtomicReference<Optional<Alarm>> alarm = new AtomicReference<>(Optional.empty());
  private final Map<Thread, Task> tasks = new ConcurrentHashMap<>();
  private final Thread clock;
  private final AtomicReference<Optional<Instant>> firstStart =
      new AtomicReference<>(Optional.empty());
  private final AtomicLong ended = new AtomicLong();
  private volatile long lastProgress = System.nanoTime();
  private Instant lastTick = Instant.MIN;

  private record Alarm(Instant at, Runnable wake) {}

  /** A running reconcile. The deadline is in {@link System#nanoTime} units. */
  private record Task(ClusterKey key, Thread thread, AtomicLong deadline) {}

  /**
   * @param requestsWait whether API requests are waiting to be sent
   * @param reconcileTimeout the time after which a reconcile's thread is interrupted
   * @param gracePeriod how long {@link #close} waits for running reconciles
   */
  public VirtualThreadReconcileExecutor(
      TimeSource time,
      BooleanSupplier requestsWait,
      Duration reconcileTimeout,
      Duration gracePeriod) {
    this.time = time;
    this.requestsWait = requestsWait;
    this.reconcileTimeout = reconcileTimeout;
    this.gracePeriod = gracePeriod;
    clock = Thread.ofPlatform().daemon().name("acko-clock").unstarted(this::runTimer);
    clock.start();
  }

  @Override
  public boolean isSaturated() {
    return scheduler.getQueuedVirtualThreadCount() > MAX_RUNNABLE
        || requestsWait.getAsBoolean()
        || (tasks.size() > ended.get() / WARM_UP_STEP && isWarmingUp());
  }

  private boolean isWarmingUp() {
    return firstStart
        .get()
        .filter(at -> Duration.between(at, time.now()).abs().compareTo(WARM_UP) < 0)
        .isPresent();
  }

  @Override
  public void poll(ClusterKey key, Runnable poll) {
    starter.execute(() -> startWhenCpuIsFree(key, poll));
  }

  private void startWhenCpuIsFree(ClusterKey key, Runnable poll) {
    while (scheduler.getQueuedVirtualThreadCount() > MAX_RUNNABLE_FOR_POLL) {
      LockSupport.parkNanos(CPU_WAIT.toNanos());
    }
    start(key, poll);
  }

  @Override
  public void start(ClusterKey key, Runnable work) {
    if (tasks.isEmpty()) {
      lastProgress = System.nanoTime();
    }
    firstStart.updateAndGet(first -> first.or(() -> Optional.of(time.now())));
    Thread thread = Thread.ofVirtual().name("reconcile-" + key).unstarted(() -> run(key, work));
    tasks.put(
        thread,
        new Task(key, thread, new AtomicLong(System.nanoTime() + reconcileTimeout.toNanos())));
    thread.start();
  }

  @Override
  public void wakeAt(Instant at, Runnable wake) {
    Optional<Alarm> before = alarm.getAndSet(Optional.of(new Alarm(at, wake)));
    // The timer thread may sleep past the new alarm. Wake it, unless the previous alarm was due at
    // the same time or earlier.
    if (before.filter(earlier -> !earlier.at().isAfter(at)).isEmpty()) {
      LockSupport.unpark(clock);
    }
  }

  /** Returns the number of running reconciles. */
  public int runningCount() {
    return tasks.size();
  }

  /**
   * Returns whether the timer thread is alive and reconciles still finish. An {@link Error} stops
   * the timer permanently. A single stuck reconcile is tolerated as long as other reconciles
   * finish.
   */
  public boolean isAlive() {
    boolean stuck =
        !tasks.isEmpty() && System.nanoTime() - lastProgress > 5 * reconcileTimeout.toNanos();
    return clock.isAlive() && !clock.isInterrupted() && !stuck;
  }

  private void run(ClusterKey key, Runnable work) {
    try {
      work.run();
    } catch (RuntimeException e) {
      LOG.error("Reconcile of {} failed unexpectedly", key, e);
    } finally {
      ended.incrementAndGet();
      lastProgress = System.nanoTime();
      tasks.remove(Thread.currentThread());
    }
  }

  private void runTimer() {
    while (!clock.isInterrupted()) {
      tick();
      LockSupport.parkNanos(untilNextTick().toNanos());
    }
  }

  private Duration untilNextTick() {
    return alarm
        .get()
        .map(next -> Duration.between(time.now(), next.at()))
        .filter(left -> left.compareTo(TICK_INTERVAL) < 0)
        .map(left -> left.isNegative() ? Duration.ZERO : left)
        .orElse(TICK_INTERVAL);
  }

  private void tick() {
    try {
      interruptOverdue();
      Optional<Alarm> set = alarm.get();
      Instant now = time.now();
      // If the clock went backwards, fire early so that the queue reschedules.
      boolean setBack = now.isBefore(lastTick);
      lastTick = now;
      boolean due = set.filter(next -> setBack || !next.at().isAfter(now)).isPresent();
      if (due && alarm.compareAndSet(set, Optional.empty())) {
        set.get().wake().run();
      }
    } catch (RuntimeException e) {
      LOG.error("Failed to wake the reconcile queue", e);
    }
  }

  private void interruptOverdue() {
    long now = System.nanoTime();
    for (Task task : tasks.values()) {
      if (now - task.deadline().get() > 0) {
        LOG.warn("Interrupting the reconcile of {} after {}", task.key(), reconcileTimeout);
        task.deadline().set(now + INTERRUPT_AGAIN.toNanos());
        task.thread().interrupt();
      }
    }
  }

  /** Waits for running reconciles, and interrupts those that exceed the grace period. */
  @Override
  public void close() {
    clock.interrupt();
    starter.shutdownNow();
    await(gracePeriod);
    tasks.keySet().forEach(Thread::interrupt);
    await(AFTER_INTERRUPT);
    if (!tasks.isEmpty()) {
      LOG.warn("{} reconciles did not stop in time and were abandoned", tasks.size());
    }
  }

  private void await(Duration atMost) {
    long deadline = System.nanoTime() + atMost.toNanos();
    for (Task task : tasks.values()) {
      long left = deadline - System.nanoTime();
      try {
        if (left <= 0 || !task.thread().join(Duration.ofNanos(left))) {
          return;
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }
}
