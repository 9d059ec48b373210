package io.acko.domain.status;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Records that as many nodes lost their storage or were killed, without a stable state in between,
 * as a namespace had replicas.
 *
 * @param pods the pods that lost their storage or were killed
 * @param time when that was first observed
 * @param onlyRecentWrites whether the storage was kept, so that only unflushed writes are affected
 */
public record PossibleDataLoss(
    List<String> namespaces, List<String> pods, Instant time, boolean onlyRecentWrites) {
  /** How long the status reports it. The cluster itself is healthy again within seconds. */
  public static final Duration RETENTION = Duration.ofHours(24);

  public PossibleDataLoss {
    namespaces = List.copyOf(namespaces);
    pods = List.copyOf(pods);
  }
}
