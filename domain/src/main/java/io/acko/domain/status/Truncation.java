package io.acko.domain.status;

import io.acko.domain.api.Provisional;

/**
 * The removal of all records of a set, or of an Aerospike namespace, that are older than a time.
 *
 * @param set the name of the set; empty for the whole namespace
 * @param time milliseconds since 2010-01-01 UTC, as the server stores it. A record that was last
 *     updated at this time or later is not affected
 */
@Provisional
public record Truncation(String namespace, String set, long time) {
  /** Returns whether both concern the same records, whatever their times are. */
  public boolean hasSameTargetAs(Truncation other) {
    return namespace.equals(other.namespace) && set.equals(other.set);
  }
}
