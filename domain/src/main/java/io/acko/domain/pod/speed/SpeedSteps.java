package io.acko.domain.pod.speed;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The speed of one server during one migration. It rises while all members respond, and none shows
 * harm:
 *
 * <ul>
 *   <li>A write queue, a timeout, stop-writes or a silent member brings the default speed back.
 *   <li>A latency that more threads have raised, or records that arrive too fast for a queue, cost
 *       one step.
 * </ul>
 *
 * <p>The agents need no agreement, because each of them reads the same members.
 */
public final class SpeedSteps {
  /** How often the agent reads the members. */
  public static final Duration PERIOD = Duration.ofMillis(500);

  /** A server reports its latency for ten seconds at a time, so a step shows only this late. */
  static final Duration REVIEW = Duration.ofSeconds(15);

  /** The first steps come quickly, because a small migration lasts only seconds. */
  private static final Duration QUICK_STEP = Duration.ofSeconds(1);

  private static final int QUICK_THREADS = 2;

  /** A migration that stands still this long does not wait for speed. */
  private static final Duration STALL = Duration.ofMinutes(2);

  private final Speed speed;
  private final Optional<String> harm;
  private final Caution caution;
  private final Times times;

  /** The first reading at this speed since which all members have responded. */
  private final Optional<ClusterLoad> first;

  private final Optional<ClusterLoad> last;

  private record Times(Duration changed, Duration nextRaise, Duration progressed) {}

  private SpeedSteps(
      Speed speed,
      Optional<String> harm,
      Caution caution,
      Times times,
      Optional<ClusterLoad> first,
      Optional<ClusterLoad> last) {
    this.speed = speed;
    this.harm = harm;
    this.caution = caution;
    this.times = times;
    this.first = first;
    this.last = last;
  }

  public static SpeedSteps begin(Duration now) {
    Times times = new Times(now, now.plus(QUICK_STEP), now);
    return new SpeedSteps(
        Speed.DEFAULT, Optional.empty(), Caution.NONE, times, Optional.empty(), Optional.empty());
  }

  public Speed speed() {
    return speed;
  }

  /** Returns why the last change of the speed has lowered it. */
  public Optional<String> harm() {
    return harm;
  }

  public boolean isStalled(Duration now) {
    return now.minus(times.progressed()).compareTo(STALL) >= 0;
  }

  /** Takes a round in which a member has not responded in time. */
  public SpeedSteps afterSilence(Duration now) {
    return lowered(Speed.DEFAULT, "a member has not responded", now, Optional.empty());
  }

  /**
   * Takes a reading.
   *
   * @param sparesLatency false if the spec accepts a higher latency for clients
   */
  public SpeedSteps after(ClusterLoad load, boolean sparesLatency) {
    Duration progressed =
        last.filter(load::hasProgressedSince).isPresent() ? load.time() : times.progressed();
    Times noted = new Times(times.changed(), times.nextRaise(), progressed);
    boolean showsSpeed = sparesLatency && load.time().minus(times.changed()).compareTo(REVIEW) >= 0;
    Caution learned =
        showsSpeed && speed.threads() == 1
            ? caution.withLatencyOfOneThread(load.latency())
            : caution;
    SpeedSteps seen =
        new SpeedSteps(
            speed, harm, learned, noted, Optional.of(first.orElse(load)), Optional.of(load));
    ClusterLoad earlier = last.orElse(load);
    Optional<String> urgent = load.harmSince(earlier);
    if (urgent.isPresent()) {
      return seen.lowered(Speed.DEFAULT, urgent.get(), load.time(), Optional.of(load));
    }
    if (load.inflowSince(earlier) > 1) {
      return seen.lowered(
          speed.lower(),
          "records arrive too fast for a write queue",
          load.time(),
          Optional.of(load));
    }
    if (showsSpeed && load.latency().compareTo(learned.toleratedLatency()) > 0) {
      return seen.lowered(
          speed.lower(), "requests have become slower", load.time(), Optional.of(load));
    }
    return seen.raisedIfDue(load, sparesLatency);
  }

  /** Harm at the default speed has another cause, and only delays the next step. */
  private SpeedSteps lowered(Speed lower, String why, Duration now, Optional<ClusterLoad> load) {
    if (speed.equals(Speed.DEFAULT)) {
      Duration nextRaise =
          Collections.max(List.of(times.nextRaise(), now.plus(QUICK_STEP.multipliedBy(2))));
      return new SpeedSteps(
          speed,
          harm,
          caution,
          new Times(times.changed(), nextRaise, times.progressed()),
          load,
          load);
    }
    Caution more = caution.afterHarm(load.filter(ClusterLoad::hasQueue).isPresent());
    Times paused = new Times(now, now.plus(more.pause()), times.progressed());
    return new SpeedSteps(lower, Optional.of(why), more, paused, load, load);
  }

  private SpeedSteps raisedIfDue(ClusterLoad load, boolean sparesLatency) {
    ClusterLoad since = first.orElseThrow();
    // Without a measured rate, nothing shows that a higher one would be safe.
    if (load.time().compareTo(times.nextRaise()) < 0 || !load.hasProgressedSince(since)) {
      return this;
    }
    Speed higher = higher(load.inflowSince(since));
    if (higher.equals(speed)) {
      return this;
    }
    boolean isQuick =
        !caution.hasSeenHarm() && (!sparesLatency || higher.threads() < QUICK_THREADS);
    Times raised =
        new Times(load.time(), load.time().plus(isQuick ? QUICK_STEP : REVIEW), times.progressed());
    return new SpeedSteps(higher, Optional.empty(), caution, raised, last, last);
  }

  /** All senders take their steps at about the same time, so the whole inflow grows by a step. */
  private Speed higher(double inflow) {
    if (speed.equals(Speed.DEFAULT)
        && !caution.keepsSleep()
        && inflow * Speed.GAIN_WITHOUT_SLEEP <= 1) {
      return new Speed(1, /* sleeps= */ false);
    }
    Speed more = speed.withMoreThreads();
    return inflow * more.threads() / speed.threads() <= 1 ? more : speed;
  }
}
