package io.acko.domain.disruption;

import java.time.Duration;
import java.util.Set;

/**
 * The restart that gives free blocks to a node whose lack of them has stalled migrations.
 *
 * <p>Such a node does not acknowledge migrated records, so the cluster becomes stable only after
 * the restart. It need not wait for migrations if all data stays on PVCs: some records are then
 * unavailable while the pod is down, but none is lost. A requested refill is skipped.
 */
final class FullNodeRestart {
  /** How long the number of remaining partitions must stay the same. */
  private static final Duration STALL_THRESHOLD = Duration.ofSeconds(30);

  /** The checks that fail until migrations end. */
  static final Set<SafetyCheck> WAIVED_CHECKS =
      Set.of(
          SafetyCheck.NO_OTHER_DISRUPTION,
          SafetyCheck.OTHER_PODS_READY,
          SafetyCheck.UPDATED_PODS_READY,
          SafetyCheck.NO_MIGRATIONS,
          SafetyCheck.STABLE,
          SafetyCheck.REPLICA_AVAILABLE);

  private FullNodeRestart() {}

  static boolean applies(SafetyContext context) {
    return isStalled(context)
        && context.targets().stream().allMatch(pod -> StopWritesCheck.getsFreeBlocks(context, pod))
        && context.members().stream()
            .allMatch(
                name ->
                    context
                        .pod(name)
                        .filter(pod -> pod.server().isServing() && !pod.terminating())
                        .isPresent())
        && context.operatorState().disruption().scaleDown().isEmpty()
        && context.operatorState().disruption().scaleDownRollback().isEmpty()
        && StopWritesCheck.lostInRestart(context).isEmpty()
        && NamespaceHealthChecks.checkUpdatesKept(context).isEmpty();
  }

  private static boolean isStalled(SafetyContext context) {
    long remaining =
        context.nodes().stream()
            .mapToLong(node -> node.migrations().partitionsRemaining().known().orElse(0L))
            .sum();
    return remaining > 0
        && context
            .observed()
            .resource()
            .status()
            .migration()
            .filter(stored -> stored.remainingPartitions() == remaining)
            .filter(stored -> !stored.lastChecked().plus(STALL_THRESHOLD).isAfter(context.now()))
            .isPresent();
  }
}
