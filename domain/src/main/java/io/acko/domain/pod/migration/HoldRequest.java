package io.acko.domain.pod.migration;

import io.acko.domain.aerospike.info.MigrationRequest;
import java.time.Duration;
import java.util.Optional;

/**
 * The request of a stopping pod that one other Aerospike node holds its migrations. Times count
 * from any fixed moment.
 *
 * @param value the reserved value of the other node's limit
 * @param formerLimit the limit that the request has replaced
 * @param retryAt when to send the request again; empty while the request awaits its answer
 */
public record HoldRequest(long value, long formerLimit, Optional<Duration> retryAt) {
  /** What the hook does after it has read the other node's settings. */
  public sealed interface Decision {}

  /** Sets the other node's limit to the request's value. */
  public record Send(HoldRequest request) implements Decision {}

  /** Reads the settings again when the request {@link #isDue is due}. */
  public record Await(HoldRequest request) implements Decision {}

  /** The other node holds its migrations, or it has stopped responding after a refusal. */
  public record End() implements Decision {}

  /**
   * Begins a request. A node that holds its migrations already gets one too, because its hold may
   * be about to end.
   *
   * @param fullSize the number of Aerospike nodes, with the one that stops
   */
  public static Send first(long fullSize, ServiceSettings settings) {
    return send(MigrationRequest.HOLD_BASE + fullSize, settings);
  }

  private static Send send(long value, ServiceSettings settings) {
    return new Send(new HoldRequest(value, settings.limit(), Optional.empty()));
  }

  /** Returns false during the pause after a refusal. */
  public boolean isDue(Duration now) {
    return retryAt.filter(time -> now.compareTo(time) < 0).isEmpty();
  }

  /**
   * Decides about a request that is due.
   *
   * @param settings the other node's settings, or empty if it has not reported them
   */
  public Decision next(Optional<ServiceSettings> settings, Duration now) {
    if (retryAt.isPresent()) {
      return settings.isPresent() ? send(value, settings.get()) : new End();
    }
    if (settings.isEmpty() || settings.get().limit() == value) {
      return new Await(this);
    }
    if (settings.get().isHeld()) {
      return new End();
    }
    // The request was refused or overwritten.
    return new Await(
        new HoldRequest(value, formerLimit, Optional.of(now.plus(MigrationTimes.HOOK_RETRY))));
  }

  /**
   * Returns whether the hook puts the former limit back when its time is up. On a node without an
   * agent, the request would otherwise stay.
   *
   * @param settings the other node's settings; if they are unknown, the last known ones count
   */
  public boolean mustBeTakenBack(Optional<ServiceSettings> settings) {
    return settings.map(present -> present.limit() == value).orElse(retryAt.isEmpty());
  }
}
