package io.acko.domain.disruption.facts;

/**
 * What the safety checks need to know about one pod: whether its server is in the cluster, and
 * whether it may hold records. {@link PodClassifier} derives these facts.
 *
 * @param desired false if a scale-down will remove the pod
 */
public record PodFacts(Membership membership, Data data, boolean desired) {
  /** How the pod's server relates to the cluster. The first value that applies is used. */
  public enum Membership {
    /** The pod has never started, and was not part of the last stable cluster. */
    NEVER_JOINED,
    /** No server runs in the pod, or the pod does not exist. */
    STOPPED,
    /** The server owns no partitions, and a cluster of the maximum size does not admit it. */
    REFUSED,
    /** The server owns no partitions and cannot join: see {@link OrphanNodes}. */
    ORPHAN,
    /** The server reports another cluster than all the others. */
    ISOLATED,
    /** The server may be running, but is not known to serve requests. */
    UNREADY,
    /** The server serves requests. */
    MEMBER
  }

  /** The records that would be deleted together with the pod and its volumes. */
  public enum Data {
    /** The observation proves that the pod has no records. */
    NONE,
    /**
     * The pod has the records that its server reports, or that a stopped server has left on the
     * volumes.
     */
    STORED,
    /** The server may be accepting writes, but does not answer the operator. */
    UNKNOWN
  }

  /**
   * Returns whether this pod has never joined the cluster. An earlier pod of the same name may have
   * joined.
   */
  public boolean isNew() {
    return membership == Membership.NEVER_JOINED
        || (membership == Membership.REFUSED && data == Data.NONE);
  }

  /** Returns whether a scale-down will remove the pod and lose no data with it. */
  public boolean isEmptySurplus() {
    return !desired && data == Data.NONE;
  }
}
