package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.SortedMap;

/**
 * A disruption, written down before it is begun and until it is over.
 *
 * <p>What is written down is at the same time the first of the two readings that a disruption
 * needs: it may only begin when some seconds later all servers still answer the same key.
 *
 * @param type the kind of disruption
 * @param pods whom it takes away
 * @param served whether they served, so that the cluster key changes when they go
 * @param clusterKey what all servers answered at the first reading; empty if none had to be asked
 * @param since when that was
 */
public record PendingDisruption(
    DisruptionType type,
    SortedMap<String, Uid> pods,
    boolean served,
    String clusterKey,
    Instant since) {

  public PendingDisruption {
    pods = ImmutableSortedMap.copyOf(pods);
  }

  /** Whether this is the same but for the time. */
  public boolean isSameAs(PendingDisruption other) {
    return takesTheSameAs(other) && served == other.served && clusterKey.equals(other.clusterKey);
  }

  /** Whether both are begun by the same writes. */
  public boolean takesTheSameAs(PendingDisruption other) {
    return type.isSameAs(other.type) && pods.equals(other.pods);
  }
}
