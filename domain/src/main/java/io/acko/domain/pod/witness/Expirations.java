package io.acko.domain.pod.witness;

import io.acko.domain.aerospike.info.InfoFields;
import java.time.Duration;
import java.util.Optional;

/**
 * Whether records expire on a server, in one namespace.
 *
 * @param count its {@code expired_objects}, which only rises
 * @param roseAt when the agent last saw it rise, by the agent's clock
 */
public record Expirations(long count, Optional<Duration> roseAt) {
  static final Expirations NONE = new Expirations(0, Optional.empty());

  /** Takes a response to {@code namespace/NAME}. */
  Expirations after(InfoFields fields, Duration now) {
    long present = fields.count("expired_objects").known().orElse(count);
    return present > count ? new Expirations(present, Optional.of(now)) : this;
  }

  /** A server removes expired records once in each {@code nsup-period}. */
  boolean areOngoing(InfoFields fields, Duration now) {
    Duration period = Duration.ofSeconds(fields.count("nsup-period").known().orElse(0L));
    return roseAt.filter(then -> now.minus(then).compareTo(period) <= 0).isPresent();
  }
}
