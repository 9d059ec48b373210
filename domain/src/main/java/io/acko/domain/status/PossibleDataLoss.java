package io.acko.domain.status;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * A warning that some records may have been lost. With two replicas, for example, it is raised when
 * a second Aerospike node loses its storage before the cluster has recovered from the first loss.
 *
 * @param pods the pods that together may have held all replicas of those records
 * @param time when the possible loss was first observed
 */
public record PossibleDataLoss(
    List<String> namespaces, List<String> pods, Instant time, Kind kind) {

  /** What has happened to the pods, from the smallest loss to the largest. */
  public enum Kind {
    /** Each record still has a stored copy, but that copy may lack the latest writes. */
    RECENT_WRITES,
    /**
     * The cluster served clients without these pods, so updates may have replaced the records
     * stored on them.
     */
    OVERWRITTEN,
    /** The pods lost their storage. */
    STORAGE_LOST
  }

  /**
   * How long the status reports the loss. The cluster itself can be healthy again within seconds,
   * so the warning must outlast the failure.
   */
  public static final Duration RETENTION = Duration.ofHours(24);

  public PossibleDataLoss {
    namespaces = List.copyOf(namespaces);
    pods = List.copyOf(pods);
  }

  /** Returns this loss with the namespaces and pods of another one added. */
  public PossibleDataLoss and(PossibleDataLoss other) {
    return new PossibleDataLoss(
        union(namespaces, other.namespaces), union(pods, other.pods), time, kind);
  }

  private static List<String> union(List<String> one, List<String> other) {
    return Stream.concat(one.stream(), other.stream()).distinct().sorted().toList();
  }
}
