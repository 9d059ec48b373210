package io.acko.domain.status;

import java.util.List;
import java.util.Optional;

/**
 * The truncations of one Aerospike namespace that must be applied again, because a server has
 * loaded the truncated records from its files.
 *
 * @param oldest the {@link Truncation#time} of the oldest truncation that the operator has seen in
 *     effect. An older one is never repeated, because its records may have been recovered on
 *     purpose
 * @param pods the pods that have started from old files, and have not been seen in the cluster yet
 * @param pending the truncations to apply. They are stored first, because the servers forget a
 *     truncation for a moment while it is applied again
 */
public record TruncationReplay(Optional<Long> oldest, List<String> pods, List<Truncation> pending) {
  /** No truncation is known. */
  public static final TruncationReplay NONE =
      new TruncationReplay(Optional.empty(), List.of(), List.of());

  public TruncationReplay {
    pods = List.copyOf(pods);
    pending = List.copyOf(pending);
  }
}
