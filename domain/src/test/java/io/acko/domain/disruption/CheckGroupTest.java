package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CheckGroupTest {
  /**
   * One row per check, in reporting order; one column per profile, in declaration order: 1
   * STABILITY, 2 RESTART, 3 RESTART_STALLED_CLUSTER, 4 REPLACE_UNREADY_POD, 5 REPLACE_DEAD_POD, 6
   * REPLACE_LOST_POD, 7 SCALE_DOWN, 8 SCALE_DOWN_NEVER_JOINED, 9 HIBERNATE, 10 HIBERNATE_UNCHECKED,
   * 11 EVICTION.
   */
  private static final String MATRIX =
      """
      check                           1 2 3 4 5 6 7 8 9 10 11
      GENERATION_OBSERVED             . x x x x x x x x x  .
      NOT_PAUSED                      . x x x x x x x x x  .
      IN_MAINTENANCE_WINDOW           . x x . . . x . . .  .
      NO_OTHER_DISRUPTION             . x x . . . x x x .  .
      STATEFULSETS_OBSERVED           . x x x x x x x x x  .
      RESTART_EFFECTIVE               . x x x x x . . . .  .
      TARGET_READY                    . x x . . . . . . .  .
      TARGET_OUTDATED                 . . . x x . . . . .  .
      TARGET_UNHEALTHY                . . . x x . . . . .  .
      STATE_KNOWN                     . . . x . . x . . .  .
      NO_EPHEMERAL_DATA               . . . . x . . . . .  .
      UNREADY_POD_IGNORABLE           . . . . . . x . . .  .
      LOST_SERVER_GONE                . . . . . x . . . .  .
      VOLUMES_EXCLUSIVE               . . . . . x . . . .  .
      LOST_LONG_ENOUGH                . . . . . x . . . .  .
      OTHER_PODS_READY                x x x x . x x x x .  .
      REMOVED_PODS_GONE               x x x x . x x x x .  .
      MIN_TWO_NODES                   x x x x . x x . x .  .
      NODES_REACHABLE                 x x x x . x x x x .  .
      NODE_IDS_UNIQUE                 x x x x . x x x x .  .
      SIZE                            x x x x . x x x x .  .
      INTEGRITY                       x x x x . x x x x .  .
      MEMBERSHIP                      x x x x . x x x x .  .
      REBALANCED                      x x . x . x x x x .  .
      NO_MIGRATIONS                   x x x x . x x x x .  .
      SAME_CLUSTER_KEY                x x x x . x x x x .  .
      STABLE                          x x . x . x x x x .  .
      KEY_CHANGED                     x x x x . x x x x .  .
      NAMESPACES_AGREE                x x x x . x x x x .  .
      REPLICATION_FACTOR_UNCHANGED    . x x x x x . . . .  .
      NO_STOP_WRITES                  . x x . . . x . . .  .
      NO_CLOCK_SKEW                   . x x . . . x . . .  .
      REPLICA_AVAILABLE               . x x . . . x . . .  x
      REPLICAS_COMPLETE               . x x . . . x . . .  x
      BELOW_EVICTION_THRESHOLDS       . x x . . . x . . .  x
      DATA_PERSISTED                  . . . . . . . . x .  .
      METADATA_PERSISTED              . . . . . . . . x .  .
      RESUMABLE                       . . . . . . . . x x  .
      UPDATED_PODS_READY              . x . . . . x . . .  .
      CANARY_APPROVED                 . x x . . . . . . .  .
      LOSS_HISTORY_KNOWN              . . . x . x . . . .  .
      LOSSES_BELOW_REPLICATION_FACTOR . . . x . x . . . .  .
      WAS_REPLICATED                  . . . . . x . . . .  .
      ISOLATED_NODE_EMPTY             . . . x . x . . . .  .
      ENOUGH_NODES                    . . . . . . x . . .  .
      ENOUGH_CAPACITY                 . . . . . . x . . .  .
      RECORDS_COUNTED                 . . . . . . x . . .  .
      NO_BACKUP_RUNNING               . x . . . . x . x x  .
      """;

  @Test
  void eachCheckAppliesToExactlyTheListedProfiles() {
    List<String> actual = new ArrayList<>();
    for (SafetyCheck check : SafetyCheck.values()) {
      actual.add(
          Arrays.stream(SafetyCheckProfile.values())
              .map(profile -> check.appliesTo(profile) ? "x" : ".")
              .collect(Collectors.joining(" ", check + " ", "")));
    }

    assertThat(actual)
        .containsExactlyElementsOf(
            MATRIX.lines().skip(1).map(row -> row.replaceAll(" +", " ")).toList());
  }
}
