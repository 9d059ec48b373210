package io.acko.domain.disruption.checks;

import static io.acko.domain.disruption.checks.SafetyCheck.BELOW_DATA_LIMIT;
import static io.acko.domain.disruption.checks.SafetyCheck.DATA_PERSISTED;
import static io.acko.domain.disruption.checks.SafetyCheck.DELETES_KEPT;
import static io.acko.domain.disruption.checks.SafetyCheck.DOUBTED_STORAGE_KEPT;
import static io.acko.domain.disruption.checks.SafetyCheck.ENOUGH_CAPACITY;
import static io.acko.domain.disruption.checks.SafetyCheck.ENOUGH_NODES;
import static io.acko.domain.disruption.checks.SafetyCheck.GENERATION_OBSERVED;
import static io.acko.domain.disruption.checks.SafetyCheck.HOLD_PREPARED;
import static io.acko.domain.disruption.checks.SafetyCheck.INTEGRITY;
import static io.acko.domain.disruption.checks.SafetyCheck.ISOLATED_NODE_EMPTY;
import static io.acko.domain.disruption.checks.SafetyCheck.KEY_CHANGED;
import static io.acko.domain.disruption.checks.SafetyCheck.LAST_COPY_KEPT;
import static io.acko.domain.disruption.checks.SafetyCheck.LOSSES_BELOW_REPLICATION_FACTOR;
import static io.acko.domain.disruption.checks.SafetyCheck.LOSS_HISTORY_KNOWN;
import static io.acko.domain.disruption.checks.SafetyCheck.LOST_SERVER_GONE;
import static io.acko.domain.disruption.checks.SafetyCheck.MEMBERSHIP;
import static io.acko.domain.disruption.checks.SafetyCheck.METADATA_PERSISTED;
import static io.acko.domain.disruption.checks.SafetyCheck.MINIMUM_LOWERED;
import static io.acko.domain.disruption.checks.SafetyCheck.MIN_TWO_NODES;
import static io.acko.domain.disruption.checks.SafetyCheck.NAMESPACES_AGREE;
import static io.acko.domain.disruption.checks.SafetyCheck.NODES_REACHABLE;
import static io.acko.domain.disruption.checks.SafetyCheck.NODE_IDS_UNIQUE;
import static io.acko.domain.disruption.checks.SafetyCheck.NO_LASTING_DOUBT;
import static io.acko.domain.disruption.checks.SafetyCheck.NO_MIGRATIONS;
import static io.acko.domain.disruption.checks.SafetyCheck.NO_OTHER_DISRUPTION;
import static io.acko.domain.disruption.checks.SafetyCheck.NO_RECENT_DOUBT;
import static io.acko.domain.disruption.checks.SafetyCheck.NO_RECORDS_EVICTED;
import static io.acko.domain.disruption.checks.SafetyCheck.NO_STOP_WRITES;
import static io.acko.domain.disruption.checks.SafetyCheck.OTHERS_HOLD_RECORDS;
import static io.acko.domain.disruption.checks.SafetyCheck.OTHER_PODS_READY;
import static io.acko.domain.disruption.checks.SafetyCheck.REBALANCED;
import static io.acko.domain.disruption.checks.SafetyCheck.RECORDS_COUNTED;
import static io.acko.domain.disruption.checks.SafetyCheck.REMOVED_PODS_GONE;
import static io.acko.domain.disruption.checks.SafetyCheck.REPLICAS_COMPLETE;
import static io.acko.domain.disruption.checks.SafetyCheck.REPLICAS_COUNTED;
import static io.acko.domain.disruption.checks.SafetyCheck.REPLICATION_FACTOR_UNCHANGED;
import static io.acko.domain.disruption.checks.SafetyCheck.REPLICA_AVAILABLE;
import static io.acko.domain.disruption.checks.SafetyCheck.RESTART_EFFECTIVE;
import static io.acko.domain.disruption.checks.SafetyCheck.SAME_CLUSTER_KEY;
import static io.acko.domain.disruption.checks.SafetyCheck.SIZE;
import static io.acko.domain.disruption.checks.SafetyCheck.STABLE;
import static io.acko.domain.disruption.checks.SafetyCheck.STATEFULSETS_OBSERVED;
import static io.acko.domain.disruption.checks.SafetyCheck.STATE_KNOWN;
import static io.acko.domain.disruption.checks.SafetyCheck.TARGET_OUTDATED;
import static io.acko.domain.disruption.checks.SafetyCheck.TARGET_READY;
import static io.acko.domain.disruption.checks.SafetyCheck.TARGET_UNHEALTHY;
import static io.acko.domain.disruption.checks.SafetyCheck.UNREADY_POD_IGNORABLE;
import static io.acko.domain.disruption.checks.SafetyCheck.UPDATED_PODS_READY;
import static io.acko.domain.disruption.checks.SafetyCheck.USAGE_KNOWN;
import static io.acko.domain.disruption.checks.SafetyCheck.VOLUMES_EXCLUSIVE;
import static io.acko.domain.disruption.checks.SafetyCheck.WAS_REPLICATED;

import io.acko.domain.disruption.facts.Effect;
import io.acko.domain.disruption.facts.Effect.Returns;
import io.acko.domain.disruption.facts.Effect.Stops;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Selects the safety checks that must pass before pods are stopped.
 *
 * <p>The operator keeps six safety rules, called invariants, such as "every acknowledged write
 * keeps a copy". Each invariant has one method here. That method looks at what the disruption does
 * (its {@link Effect}), and adds each {@link SafetyCheck} that the invariant needs. See "Why it is
 * safe" in the design documents.
 *
 * <p>For example, an ordinary rolling restart stops a working member of the cluster ({@link
 * Stops#MEMBER}), and the pod returns as the spec describes it ({@link Returns#AS_SPECIFIED}). The
 * invariants then require these checks:
 *
 * <ul>
 *   <li>{@link #evidence}: GENERATION_OBSERVED, STATEFULSETS_OBSERVED, NODES_REACHABLE,
 *       KEY_CHANGED, USAGE_KNOWN, MIN_TWO_NODES, TARGET_READY
 *   <li>{@link #oneAtATime}: REMOVED_PODS_GONE, OTHER_PODS_READY, REBALANCED, NO_MIGRATIONS,
 *       STABLE, NO_OTHER_DISRUPTION
 *   <li>{@link #currentCopySurvives}: REPLICA_AVAILABLE, REPLICAS_COMPLETE, REPLICAS_COUNTED,
 *       NO_RECORDS_EVICTED, NO_RECENT_DOUBT, DOUBTED_STORAGE_KEPT
 *   <li>{@link #noStaleCopyWins}: DELETES_KEPT, NO_LASTING_DOUBT
 *   <li>{@link #oneCluster}: NODE_IDS_UNIQUE, SIZE, INTEGRITY, MEMBERSHIP, SAME_CLUSTER_KEY,
 *       NAMESPACES_AGREE, REPLICATION_FACTOR_UNCHANGED
 *   <li>{@link #serviceRemains}: NO_STOP_WRITES, UPDATED_PODS_READY, MINIMUM_LOWERED,
 *       BELOW_DATA_LIMIT, ENOUGH_CAPACITY, HOLD_PREPARED, RESTART_EFFECTIVE
 * </ul>
 *
 * <p>The methods test the following properties of the effect. An ordinary restart has only the
 * first two.
 *
 * <ul>
 *   <li>{@link Effect#reliesOnCluster}: the state of the other Aerospike nodes matters. This is
 *       false only if the pods will return and stopping them loses nothing that needs protection.
 *   <li>{@link Effect#takesCopyAway}: a working member stops while the others run, or a pod that
 *       may have data is removed permanently.
 *   <li>{@link Effect#skipsMigrations}: the disruption may start while partitions migrate.
 *   <li>{@link Effect#endsStall}: a working member restarts, because the migrations cannot finish
 *       without that restart.
 *   <li>{@link Effect#replacesBrokenPod}: a pod that is not a working member is recreated.
 *   <li>{@link Effect#repairs}: either {@code endsStall} or {@code replacesBrokenPod} is true.
 * </ul>
 */
final class Invariants {
  /** The checks that fail for as long as partitions migrate. */
  static final List<SafetyCheck> MIGRATIONS_ENDED = List.of(NO_MIGRATIONS, STABLE);

  private final Effect effect;
  private final Set<SafetyCheck> required = EnumSet.noneOf(SafetyCheck.class);

  private Invariants(Effect effect) {
    this.effect = effect;
  }

  /**
   * Returns the checks that must pass. The checks for {@link Effect#NONE} define a stable cluster.
   */
  static Set<SafetyCheck> requiredFor(Effect effect) {
    Invariants all = new Invariants(effect);
    all.evidence();
    all.oneAtATime();
    all.currentCopySurvives();
    all.noStaleCopyWins();
    all.oneCluster();
    all.serviceRemains();
    return all.required;
  }

  /**
   * Every node has reported the facts that the decision needs. {@code DisruptionCheckResult} runs
   * the checks a second time after a delay.
   */
  private void evidence() {
    if (isByOperator()) {
      require(GENERATION_OBSERVED, STATEFULSETS_OBSERVED);
    }
    if (effect.reliesOnCluster()) {
      require(NODES_REACHABLE, KEY_CHANGED);
    }
    if (needsRoom()) {
      require(USAGE_KNOWN);
    }
    if (effect.stops() != Stops.NOTHING) {
      require(MIN_TWO_NODES);
    }
    if (effect.stops() == Stops.UNREADY_POD && isByOperator()) {
      require(STATE_KNOWN);
    }
    if (effect.returns() == Returns.AS_SPECIFIED && effect.stops() != Stops.LOST_POD) {
      require(effect.stops() == Stops.MEMBER ? TARGET_READY : TARGET_UNHEALTHY);
    }
  }

  /**
   * The cluster has recovered from every earlier disruption. A disruption that repairs the cluster
   * is an exception.
   */
  private void oneAtATime() {
    if (!effect.reliesOnCluster()) {
      return;
    }
    require(REMOVED_PODS_GONE);
    if (!effect.endsStall()) {
      require(OTHER_PODS_READY, REBALANCED);
    }
    if (!effect.skipsMigrations()) {
      required.addAll(MIGRATIONS_ENDED);
    }
    if (isByOperator() && !effect.replacesBrokenPod()) {
      require(NO_OTHER_DISRUPTION);
    }
  }

  /** Every acknowledged write keeps a copy, unless the user has consented to its loss. */
  private void currentCopySurvives() {
    if (effect.takesCopyAway()) {
      require(REPLICA_AVAILABLE, REPLICAS_COMPLETE, REPLICAS_COUNTED, NO_RECORDS_EVICTED);
    }
    if (effect.takesCopyAway() && isByOperator() && !effect.repairs()) {
      require(NO_RECENT_DOUBT, DOUBTED_STORAGE_KEPT);
    }
    if (shrinksCluster()) {
      require(UNREADY_POD_IGNORABLE, RECORDS_COUNTED);
    }
    if (effect.stops() == Stops.STORED_COPY) {
      // The server cannot start. Its storage will be emptied and refilled from the other nodes.
      require(OTHERS_HOLD_RECORDS);
    } else if (effect.replacesBrokenPod() && effect.reliesOnCluster()) {
      require(LOSS_HISTORY_KNOWN, LOSSES_BELOW_REPLICATION_FACTOR, ISOLATED_NODE_EMPTY);
    }
    if (effect.replacesBrokenPod() && effect.stops() == Stops.UNREADY_POD) {
      require(LAST_COPY_KEPT);
    }
    if (effect.stops() == Stops.LOST_POD) {
      require(WAS_REPLICATED);
    }
    if (effect.returns() == Returns.ON_RESUME && effect.reliesOnCluster()) {
      require(DATA_PERSISTED, METADATA_PERSISTED, NO_RECORDS_EVICTED);
    }
  }

  /** Old data does not override newer data or a delete, and a volume has one writer. */
  private void noStaleCopyWins() {
    if (effect.stops() == Stops.LOST_POD) {
      require(LOST_SERVER_GONE, VOLUMES_EXCLUSIVE);
    }
    if (effect.returns() == Returns.AS_SPECIFIED && !effect.repairs()) {
      require(DELETES_KEPT, NO_LASTING_DOUBT);
    }
  }

  /** The nodes form one cluster, and the pods that return can join it. */
  private void oneCluster() {
    if (effect.reliesOnCluster()) {
      require(NODE_IDS_UNIQUE, SIZE, INTEGRITY, MEMBERSHIP, SAME_CLUSTER_KEY, NAMESPACES_AGREE);
    }
    if (effect.returns() == Returns.AS_SPECIFIED) {
      require(REPLICATION_FACTOR_UNCHANGED);
    }
  }

  /**
   * The remaining nodes have room and keep serving, and no pod is restarted if that would change
   * nothing.
   */
  private void serviceRemains() {
    if (effect.takesCopyAway() && isByOperator()) {
      require(NO_STOP_WRITES);
      if (!effect.repairs()) {
        require(UPDATED_PODS_READY);
      }
    }
    if (shrinksCluster()) {
      require(ENOUGH_NODES);
    }
    if (effect.takesCopyAway()) {
      require(MINIMUM_LOWERED);
    }
    if (stopsRunningServers() && effect.returns() != Returns.NEVER) {
      require(BELOW_DATA_LIMIT);
    }
    if (needsRoom()) {
      require(ENOUGH_CAPACITY);
    }
    if (effect.takesCopyAway() && !shrinksCluster() && !effect.endsStall()) {
      require(HOLD_PREPARED);
    }
    if (effect.returns() == Returns.AS_SPECIFIED) {
      require(RESTART_EFFECTIVE);
    }
    if (effect.replacesBrokenPod() && effect.stops() != Stops.LOST_POD) {
      require(TARGET_OUTDATED);
    }
  }

  /**
   * Returns whether the operator itself stops the pods. That is false for a pod eviction and for
   * {@link Effect#NONE}. Only these two effects use {@link Returns#WITH_VOLUMES}.
   *
   * <p>A pod eviction needs no checks of the spec. {@code PdbEvictionState} keeps evictions from
   * overlapping with the operator's own disruptions.
   */
  private boolean isByOperator() {
    boolean isPodEvictionOrNone = effect.returns() == Returns.WITH_VOLUMES;
    return !isPodEvictionOrNone;
  }

  private boolean stopsRunningServers() {
    return effect.takesCopyAway() || effect.returns() == Returns.ON_RESUME;
  }

  private boolean needsRoom() {
    return effect.takesCopyAway()
        || (effect.returns() == Returns.ON_RESUME && effect.reliesOnCluster());
  }

  private boolean shrinksCluster() {
    return effect.takesCopyAway() && effect.returns() == Returns.NEVER;
  }

  private void require(SafetyCheck... checks) {
    required.addAll(List.of(checks));
  }
}
