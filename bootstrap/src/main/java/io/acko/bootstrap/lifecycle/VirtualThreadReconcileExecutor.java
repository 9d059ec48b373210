package io.acko.bootstrap.lifecycle;

import io.acko.application.port.runtime.ReconcileExecutor;
import io.acko.application.port.runtime.TimeSource;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One virtual thread a pass, and one thread that wakes the queue.
 *
 * <p>The clock is looked at every second instead of being trusted with a long wait: it may be set,
 * and a machine may have slept.
 */
public final class VirtualThreadReconcileExecutor implements ReconcileExecutor, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(VirtualThreadReconcileExecutor.class);
  private static final Duration LOOK_EVERY = Duration.ofSeconds(1);

  /** Once interrupted, a pass still has to write its status. */
  private static final Duration INTERRUPT_AGAIN = Duration.ofSeconds(30);

  private static final Duration AFTER_INTERRUPT = Duration.ofSeconds(2);

  private final TimeSource time;
  private final Duration passTimeout;
  private final Duration drainTime;
  private final AtomicReference<Optional<Alarm>> alarm = new AtomicReference<>(Optional.empty());
  private final Set<Pass> passes = ConcurrentHashMap.newKeySet();
  private final Thread clock;
  private Instant looked = Instant.MIN;

  /** What is to be done when. */
  private record Alarm(Instant at, Runnable wake) {}

  /** A pass under way; the end of its time is monotonic. */
  private record Pass(ClusterKey key, Thread thread, AtomicLong deadline) {}

  /**
   * @param passTimeout how long a pass may take before its thread is interrupted
   * @param drainTime how long {@link #close} lets passes go on
   */
  public VirtualThreadReconcileExecutor(TimeSource time, Duration passTimeout, Duration drainTime) {
    this.time = time;
    this.passTimeout = passTimeout;
    this.drainTime = drainTime;
    clock = Thread.ofPlatform().daemon().name("acko-clock").unstarted(this::keepLooking);
    clock.start();
  }

  @Override
  public void start(ClusterKey key, Runnable work) {
    Thread thread = Thread.ofVirtual().name("pass-" + key).unstarted(() -> run(key, work));
    passes.add(new Pass(key, thread, new AtomicLong(System.nanoTime() + passTimeout.toNanos())));
    thread.start();
  }

  @Override
  public void wakeAt(Instant at, Runnable wake) {
    Optional<Alarm> before = alarm.getAndSet(Optional.of(new Alarm(at, wake)));
    if (before.filter(earlier -> !earlier.at().isAfter(at)).isEmpty()) {
      LockSupport.unpark(clock);
    }
  }

  /** How many passes are under way. */
  public int underWay() {
    return passes.size();
  }

  /** Whether the queue is still woken: an {@link Error} ends that for good. */
  public boolean ticking() {
    return clock.isAlive() && !clock.isInterrupted();
  }

  private void run(ClusterKey key, Runnable work) {
    try {
      work.run();
    } catch (RuntimeException mistake) {
      LOG.error("The pass of {} ended by a mistake", key, mistake);
    } finally {
      passes.removeIf(pass -> pass.thread().equals(Thread.currentThread()));
    }
  }

  private void keepLooking() {
    while (!clock.isInterrupted()) {
      look();
      LockSupport.parkNanos(untilNextLook().toNanos());
    }
  }

  private Duration untilNextLook() {
    return alarm
        .get()
        .map(next -> Duration.between(time.now(), next.at()))
        .filter(left -> left.compareTo(LOOK_EVERY) < 0)
        .map(left -> left.isNegative() ? Duration.ZERO : left)
        .orElse(LOOK_EVERY);
  }

  private void look() {
    try {
      interruptOverdue();
      Optional<Alarm> set = alarm.get();
      Instant now = time.now();
      // A clock that was set back makes the alarm mean another time: whoever set it looks again.
      boolean setBack = now.isBefore(looked);
      looked = now;
      boolean due = set.filter(next -> setBack || !next.at().isAfter(now)).isPresent();
      if (due && alarm.compareAndSet(set, Optional.empty())) {
        set.get().wake().run();
      }
    } catch (RuntimeException mistake) {
      LOG.error("The queue could not be woken", mistake);
    }
  }

  private void interruptOverdue() {
    long now = System.nanoTime();
    for (Pass pass : passes) {
      if (now - pass.deadline().get() > 0) {
        LOG.warn("The pass of {} took more than {} and is interrupted", pass.key(), passTimeout);
        pass.deadline().set(now + INTERRUPT_AGAIN.toNanos());
        pass.thread().interrupt();
      }
    }
  }

  /** Lets the passes under way come to their end, and interrupts those that do not in time. */
  @Override
  public void close() {
    clock.interrupt();
    await(drainTime);
    passes.forEach(pass -> pass.thread().interrupt());
    await(AFTER_INTERRUPT);
    if (!passes.isEmpty()) {
      LOG.warn("{} passes did not end in time and are left behind", passes.size());
    }
  }

  private void await(Duration atMost) {
    long deadline = System.nanoTime() + atMost.toNanos();
    for (Pass pass : passes) {
      long left = deadline - System.nanoTime();
      try {
        if (left <= 0 || !pass.thread().join(Duration.ofNanos(left))) {
          return;
        }
      } catch (InterruptedException hurry) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }
}
