package io.acko.domain.status;

import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.ApiEnum;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A configuration change that the operator applies to running Aerospike nodes with {@code
 * set-config}. It is tracked until every node has reported the new values or, after a rollback, its
 * previous values.
 *
 * @param configHash the hash of the desired configuration; a different hash starts a new rollout
 * @param stage the current stage
 * @param attempts how often the commands were sent in this stage
 * @param pods the pods to change, by name. A recreated pod starts with the new file instead
 * @param desiredHashes the configuration hash to record on each pod once it has the new values
 * @param previousValues the previous values, by pod name. The key of each value is its set-config
 *     command without the value
 * @param rejected what each node has rejected and how it answered, by pod name. The entries stay
 *     until a retry succeeds or the spec changes
 * @param startTime when the rollout started
 */
public record DynamicConfigRollout(
    String configHash,
    Stage stage,
    int attempts,
    SortedMap<String, Uid> pods,
    SortedMap<String, String> desiredHashes,
    SortedMap<String, SortedMap<String, String>> previousValues,
    SortedMap<String, String> rejected,
    Instant startTime) {

  /** The stage of a rollout. */
  public enum Stage implements ApiEnum {
    /** The previous values are recorded, and the new values are being set. */
    APPLYING,
    /** The change failed or was superseded, and the previous values are being restored. */
    RESTORING,
    /** All nodes have their previous values. The circuit breaker decides when to try again. */
    RESTORED
  }

  public DynamicConfigRollout {
    pods = ImmutableSortedMap.copyOf(pods);
    desiredHashes = ImmutableSortedMap.copyOf(desiredHashes);
    previousValues = ImmutableSortedMap.mapValues(previousValues, ImmutableSortedMap::copyOf);
    rejected = ImmutableSortedMap.copyOf(rejected);
  }

  /** Returns a copy with one more attempt in this stage. */
  public DynamicConfigRollout withNextAttempt() {
    return new DynamicConfigRollout(
        configHash, stage, attempts + 1, pods, desiredHashes, previousValues, rejected, startTime);
  }

  public DynamicConfigRollout withStage(Stage next) {
    return new DynamicConfigRollout(
        configHash, next, 0, pods, desiredHashes, previousValues, rejected, startTime);
  }

  /** Returns a copy with the given rejected values, by pod name. */
  public DynamicConfigRollout withRejected(SortedMap<String, String> servers) {
    return new DynamicConfigRollout(
        configHash, stage, attempts, this.pods, desiredHashes, previousValues, servers, startTime);
  }

  /**
   * Returns the permanent failure that this change ends in; empty unless a node has rejected it.
   */
  public Optional<Failure> rejection() {
    return rejected.values().stream()
        .findFirst()
        .map(
            answer ->
                new Failure.Rejected(
                    FailureReason.REJECTED_BY_AEROSPIKE,
                    "The dynamic configuration change was rolled back: " + answer));
  }

  /** Returns whether a node has rejected the change, and all nodes have their previous values. */
  public boolean isRolledBack() {
    return stage == Stage.RESTORED && !rejected.isEmpty();
  }
}
