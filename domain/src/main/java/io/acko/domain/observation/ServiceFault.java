package io.acko.domain.observation;

import io.acko.domain.failure.Advice;
import io.acko.domain.status.Category;
import io.acko.domain.status.Reason;
import java.time.Instant;

/**
 * One way in which one server refuses requests or drops records, or will soon do so.
 *
 * @param namespace the Aerospike namespace, or {@link ObservedService#NODE} if the fault concerns
 *     the whole node
 * @param figure the part of a message that gives the measured value and the limit, such as "85% of
 *     the 15000 connections of proto-fd-max are in use"
 * @param remedy what the user can do
 * @param lastSeen when the fault was last observed
 */
public record ServiceFault(
    Reason reason, String pod, String namespace, String figure, Advice remedy, Instant lastSeen) {
  /** Returns whether the namespace or one of its sets is in stop-writes. */
  public boolean stopsWrites() {
    return reason.category() == Category.STOP_WRITES;
  }
}
