package io.acko.domain.disruption.facts;

import java.util.List;

/**
 * What a disruption does to the cluster: which pods stop, what the cluster loses with them, and
 * whether they return.
 *
 * <p>{@code Invariants} selects the safety checks from this value alone. Two disruptions with the
 * same effect therefore get the same checks, whatever their reasons are.
 *
 * @param pods the pods that stop while the others keep running; empty if all stop together
 * @param skipsMigrations whether the disruption may start during migrations. That is so if the
 *     migrations cannot finish without the disruption (see {@link StalledMigrations}), or if the
 *     pod's volume is already gone
 */
public record Effect(List<String> pods, Stops stops, Returns returns, boolean skipsMigrations) {
  /** No pod stops. */
  public static final Effect NONE = new Effect(List.of(), Stops.MEMBER, Returns.WITH_VOLUMES);

  /** What the cluster loses when the pods stop. */
  public enum Stops {
    /** A server that is part of the cluster. */
    MEMBER,
    /**
     * A pod that is not a working member, but whose server or volume may hold the last replica of
     * some records.
     */
    UNREADY_POD,
    /** Like {@link #UNREADY_POD}, but its kubelet cannot confirm that the server has ended. */
    LOST_POD,
    /** The stored records of a server that cannot start, which a refill empties. */
    STORED_COPY,
    /**
     * The cluster loses nothing that needs protection: the pods have no records, the records stay
     * on their volumes, other pods have current copies of a stopped pod's records, or the user
     * accepts their loss.
     */
    NOTHING
  }

  /** Whether the pods return, and with which storage. {@code SuccessorStorage} has the details. */
  public enum Returns {
    /**
     * The pods return with their volumes, except the volumes that the spec says to empty or to
     * replace.
     */
    AS_SPECIFIED,
    /** The pods return with all their volumes, as after an eviction. */
    WITH_VOLUMES,
    /** The pods return together, with their PVCs, when the hibernation ends. */
    ON_RESUME,
    /** The pods and their storage are gone. */
    NEVER
  }

  /** Creates an effect that waits for migrations. */
  public Effect(List<String> pods, Stops stops, Returns returns) {
    this(pods, stops, returns, false);
  }

  /** Returns whether a running member restarts in order to end stalled migrations. */
  public boolean endsStall() {
    return skipsMigrations && stops == Stops.MEMBER;
  }

  /** Returns whether a broken pod is created again. */
  public boolean replacesBrokenPod() {
    return stops != Stops.MEMBER && returns == Returns.AS_SPECIFIED;
  }

  /**
   * Returns whether this disruption fixes a fault that may keep the cluster from becoming stable.
   */
  public boolean repairs() {
    return replacesBrokenPod() || endsStall();
  }

  /**
   * Returns whether the cluster loses a copy of records that it may still need: a working member
   * stops while the others run, or a pod that may have data is removed permanently.
   */
  public boolean takesCopyAway() {
    return returns == Returns.NEVER
        ? stops != Stops.NOTHING
        : stops == Stops.MEMBER && !pods.isEmpty();
  }

  /**
   * Returns whether the state of the other nodes must be checked. That is always so for the removal
   * of a pod, which cannot be undone.
   */
  public boolean reliesOnCluster() {
    return stops != Stops.NOTHING || returns == Returns.NEVER;
  }
}
