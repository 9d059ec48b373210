package io.acko.domain.observation;

import io.acko.domain.status.Category;
import io.acko.domain.status.Reason;
import java.time.Instant;

/**
 * One way in which one server refuses requests or drops records, or is about to.
 *
 * @param namespace {@link ObservedService#NODE} if it concerns the whole node
 * @param figure what was measured and the limit, as a clause
 * @param lastSeen when there last was evidence of it
 */
public record ServiceFault(
    Reason reason, String pod, String namespace, String figure, String remedy, Instant lastSeen) {
  /** Returns whether the namespace or one of its sets is in stop-writes. */
  public boolean stopsWrites() {
    return reason.category() == Category.STOP_WRITES;
  }
}
