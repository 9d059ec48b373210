package io.acko.domain.disruption;

import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ClusterStability;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.OperatorState;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A cluster whose members met with unequal replication factors. They go on serving by their old
 * maps, but nothing migrates any more. Making the factors equal does not end it, and no order does:
 * {@code recluster} is refused. It ends when a member leaves (8.1.2).
 */
public final class StalledMigrations {
  /** For milliseconds every cluster looks so after each change, and for seconds on a slow host. */
  static final Duration FOR_GOOD = Duration.ofMinutes(2);

  static final String TEXT =
      "all are one cluster and none may migrate; if that lasts for minutes, its members met with"
          + " unequal replication factors, and it ends when one of them leaves. The operator makes"
          + " one anew if the servers are as they were when last seen at rest; else only you can"
          + " tell: kubectl delete pod, at the cost of what that server alone holds in memory";

  private StalledMigrations() {}

  /**
   * Whether a frozen cluster is known to hold every copy of every record: it still goes by the key
   * under which all were seen at rest, and the same processes run since. A restart then costs what
   * any restart costs.
   */
  public static boolean isWhole(ObservedCluster observed, OperatorState ledger, Instant now) {
    return isWhole(SafetyContext.atRest(observed, ledger, now));
  }

  static boolean isWhole(SafetyContext scene) {
    return scene.members().size() > 1
        && isFrozen(scene)
        && all(
            scene,
            node ->
                node.membership().stability().known().filter(StalledMigrations::isNot).isPresent())
        && all(scene, node -> node.migrations().partitionGeneration().map(n -> n >= 0).is(true))
        && isAsAtRest(scene);
  }

  private static boolean isNot(ClusterStability stability) {
    return stability instanceof ClusterStability.Unstable;
  }

  private static boolean isAsAtRest(SafetyContext scene) {
    Map<String, Uid> pods = new TreeMap<>();
    scene
        .members()
        .forEach(
            name -> scene.pod(name).map(ObservedPod::uid).ifPresent(uid -> pods.put(name, uid)));
    return scene.ledger().disruption().lostNodes().isEmpty()
        && NodeLossChecks.found(scene).isEmpty()
        && scene
            .ledger()
            .disruption()
            .lastStable()
            .filter(calm -> calm.pods().equals(pods))
            .filter(calm -> MembershipChecks.key(scene).equals(Optional.of(calm.clusterKey())))
            .isPresent();
  }

  /** For a moment after each change of members, or for good. */
  static boolean isFrozen(SafetyContext scene) {
    return !scene.members().isEmpty()
        && scene.nodes().size() == scene.members().size()
        && all(scene, node -> node.migrations().allowed().is(false))
        && all(scene, node -> node.membership().member().is(true))
        && MembershipChecks.size(scene).isEmpty()
        && MembershipChecks.oneKey(scene).isEmpty();
  }

  private static boolean all(SafetyContext scene, Predicate<AerospikeNodeInfo> fact) {
    return scene.nodes().stream().allMatch(fact);
  }
}
