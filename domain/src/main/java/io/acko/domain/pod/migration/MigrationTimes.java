package io.acko.domain.pod.migration;

import java.time.Duration;

/** The time limits of holds and higher speeds. */
public final class MigrationTimes {
  /** The agent reads its server's settings this often. */
  public static final Duration AGENT_PERIOD = Duration.ofSeconds(1);

  /** The longest time that the preStop hook waits for the other nodes to confirm a hold. */
  public static final Duration HOOK_TIMEOUT = Duration.ofSeconds(5);

  /**
   * If another node refuses a hold, the hook repeats its request after this time. The time is
   * longer than {@link #AGENT_PERIOD}, because an administrator may have overwritten the request,
   * and that node's agent must note the administrator's value first.
   */
  public static final Duration HOOK_RETRY = Duration.ofMillis(1_200);

  /** A hold ends after this time if no pod leaves. */
  public static final Duration DEPARTURE_TIMEOUT = Duration.ofMinutes(2);

  /**
   * A pod can be asked for a hold although its own time limit for holds is 0, which forbids them.
   * The pod then ends the hold this long after the other pod has left. It does not end the hold at
   * once, because it may have read an outdated limit.
   */
  public static final Duration UNCONFIRMED_HOLD = Duration.ofSeconds(30);

  private MigrationTimes() {}
}
