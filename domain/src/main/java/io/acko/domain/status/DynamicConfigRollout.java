package io.acko.domain.status;

import io.acko.domain.json.ApiEnum;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.Uid;
import java.time.Instant;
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
 * @param rejected a description of the values that a node did not apply after a retry, by pod name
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
    /** All nodes have their previous values. The same configuration is not retried. */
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
}
