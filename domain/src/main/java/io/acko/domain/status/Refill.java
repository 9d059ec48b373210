package io.acko.domain.status;

import io.acko.domain.json.ApiEnum;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The state of the latest refill. In a refill, a restarted pod empties its storage and gets its
 * records from the other replicas, so that deleted records cannot return from its disk. The pod
 * empties nothing until the operator authorizes it (ADR 0073).
 *
 * @param previous the UID of the pod that the operator deleted
 * @param replacement the UID of the one pod that may be authorized; absent until the replacement
 *     pod exists
 * @param peers the other members of the stable cluster, which hold a replica of every record
 * @param startTime when the restart was recorded
 * @param cause why the refill was abandoned; otherwise empty
 */
public record Refill(
    String pod,
    Uid previous,
    Optional<Uid> replacement,
    SortedMap<String, Uid> peers,
    RefillPlan plan,
    Instant startTime,
    Stage stage,
    String cause) {

  /** The progress of a refill. */
  public enum Stage implements ApiEnum {
    /** The previous pod was deleted, and its replacement has no authorization yet. */
    PENDING,
    /** The replacement empties its storage once it has verified the other nodes itself. */
    AUTHORIZED,
    /** The storage is empty, and the cluster is not yet stable. */
    REFILLING,
    COMPLETED,
    /** The pod starts with its stored records. */
    ABANDONED
  }

  public Refill {
    peers = ImmutableSortedMap.copyOf(peers);
  }

  /** Returns whether it is still undecided if the pod will empty its storage or keep it. */
  public boolean isUndecided() {
    return stage == Stage.PENDING || stage == Stage.AUTHORIZED;
  }

  /** Returns whether the pod keeps its records until the other nodes have copied them. */
  public boolean awaitsMigrations() {
    return isUndecided() && plan.awaitsMigrations();
  }

  /** Returns whether the refill is neither completed nor abandoned. */
  public boolean isInProgress() {
    return isUndecided() || stage == Stage.REFILLING;
  }

  /** Returns whether the pod has emptied its storage. */
  public boolean hasEmptied() {
    return stage == Stage.REFILLING || stage == Stage.COMPLETED;
  }

  /** Returns whether the pod with this UID is the replacement. */
  public boolean isFor(Uid uid) {
    return replacement.equals(Optional.of(uid));
  }

  public Refill withStage(Stage next) {
    return new Refill(pod, previous, replacement, peers, plan, startTime, next, "");
  }

  /**
   * Returns the refill for another replacement pod. It is pending again, because each pod needs its
   * own authorization.
   */
  public Refill withReplacement(Optional<Uid> next) {
    return new Refill(pod, previous, next, peers, plan, startTime, Stage.PENDING, "");
  }

  /** Abandons the refill. The status message shows {@code why} after the word "because". */
  public Refill abandoned(String why) {
    return new Refill(pod, previous, replacement, peers, plan, startTime, Stage.ABANDONED, why);
  }

  /** Describes the stage for the status and for events. */
  public String message() {
    return switch (stage) {
      case PENDING ->
          pod + " will return empty once the other Aerospike nodes form a cluster without it";
      case AUTHORIZED ->
          pod
              + " is authorized to empty its storage"
              + (plan.awaitsMigrations()
                  ? " once the other Aerospike nodes have finished their migrations"
                  : " without waiting for migrations, because the other Aerospike nodes have no room for more replicas");
      case REFILLING ->
          pod + " has emptied its storage and is being filled from the other replicas";
      case COMPLETED -> pod + " was emptied and has been filled from the other replicas";
      case ABANDONED ->
          "The refill of "
              + pod
              + " was abandoned because "
              + cause
              + ". Deleted records may return; remove the cause, delete them again, then run acko restart --refill";
    };
  }
}
