package io.acko.domain.pod.witness;

import io.acko.domain.aerospike.info.InfoFields;
import java.time.Duration;
import java.util.Optional;

/**
 * Whether records expire on a server, in one namespace.
 *
 * @param count its {@code expired_objects}, which only rises; empty before the first reading, which
 *     can count records from long ago
 * @param roseAt when the agent last saw it rise, by the agent's clock
 */
public record ExpiredRecords(Optional<Long> count, Optional<Duration> roseAt) {
  static final ExpiredRecords NONE = new ExpiredRecords(Optional.empty(), Optional.empty());

  /** Takes a response to {@code namespace/NAME}. */
  ExpiredRecords after(InfoFields fields, Duration now) {
    Optional<Long> present = fields.count("expired_objects").known().or(() -> count);
    return new ExpiredRecords(
        present, count.isEmpty() || present.equals(count) ? roseAt : Optional.of(now));
  }

  /** A server removes expired records once in each {@code nsup-period}. */
  boolean areOngoing(InfoFields fields, Duration now) {
    Duration period = Duration.ofSeconds(fields.count("nsup-period").known().orElse(0L));
    return roseAt.filter(then -> now.minus(then).compareTo(period) <= 0).isPresent();
  }
}
