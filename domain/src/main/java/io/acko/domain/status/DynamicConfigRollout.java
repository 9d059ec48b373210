package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A dynamic configuration change, tracked until every Aerospike node has reported the new values or
 * its previous ones.
 *
 * @param wish the hash of the desired configuration; a different hash starts a new rollout
 * @param stage the current stage
 * @param tries how often the commands were sent in this stage
 * @param servers the pods to change, by name. A recreated pod starts with the new file instead
 * @param wanted the configuration hash to record on each pod once it has the new values
 * @param before the previous values, by pod name and set-config command prefix
 * @param refused a description of the values that a node did not apply after a retry, by pod name
 * @param since when the rollout started
 */
public record DynamicConfigRollout(
    String wish,
    Stage stage,
    int tries,
    SortedMap<String, Uid> servers,
    SortedMap<String, String> wanted,
    SortedMap<String, SortedMap<String, String>> before,
    SortedMap<String, String> refused,
    Instant since) {

  /** The stage of a rollout. */
  public enum Stage {
    /** The previous values are recorded, and the new values are being set. */
    APPLYING,
    /** The change failed or was withdrawn, and the previous values are being restored. */
    RESTORING,
    /** All nodes have their previous values. The same configuration is not retried. */
    RESTORED
  }

  public DynamicConfigRollout {
    servers = ImmutableSortedMap.copyOf(servers);
    wanted = ImmutableSortedMap.copyOf(wanted);
    TreeMap<String, SortedMap<String, String>> copy = new TreeMap<>();
    before.forEach((pod, values) -> copy.put(pod, ImmutableSortedMap.copyOf(values)));
    before = Collections.unmodifiableSortedMap(copy);
    refused = ImmutableSortedMap.copyOf(refused);
  }

  /** Returns a copy with one more attempt in this stage. */
  public DynamicConfigRollout triedAgain() {
    return new DynamicConfigRollout(
        wish, stage, tries + 1, servers, wanted, before, refused, since);
  }

  public DynamicConfigRollout in(Stage next) {
    return new DynamicConfigRollout(wish, next, 0, servers, wanted, before, refused, since);
  }

  /** Returns a copy with the given rejected values, by pod name. */
  public DynamicConfigRollout refusedBy(SortedMap<String, String> servers) {
    return new DynamicConfigRollout(
        wish, stage, tries, this.servers, wanted, before, servers, since);
  }
}
