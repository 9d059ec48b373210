package io.acko.domain.disruption.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.disruption.facts.Effect;
import io.acko.domain.disruption.facts.Effect.Returns;
import io.acko.domain.disruption.facts.Effect.Stops;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Most checks guard several kinds of disruption. {@code SoleBlockerTest} shows a check at work in
 * one of them. This test fails if one of the other kinds loses the check.
 */
class InvariantsTest {
  private static final String STABLE_CLUSTER =
      """
      NODES_REACHABLE KEY_CHANGED REMOVED_PODS_GONE OTHER_PODS_READY REBALANCED NO_MIGRATIONS STABLE
      NODE_IDS_UNIQUE SIZE INTEGRITY MEMBERSHIP SAME_CLUSTER_KEY NAMESPACES_AGREE
      """;
  private static final String CURRENT_SPEC = " GENERATION_OBSERVED STATEFULSETS_OBSERVED";
  private static final String ROOM = " USAGE_KNOWN NO_RECORDS_EVICTED ENOUGH_CAPACITY";
  private static final String OTHER_COPIES =
      " MIN_TWO_NODES REPLICA_AVAILABLE REPLICAS_COMPLETE REPLICAS_COUNTED MINIMUM_LOWERED" + ROOM;
  private static final String PLANNED =
      CURRENT_SPEC + OTHER_COPIES + " NO_OTHER_DISRUPTION NO_STOP_WRITES UPDATED_PODS_READY";
  private static final String REMOVAL =
      PLANNED + " UNREADY_POD_IGNORABLE RECORDS_COUNTED ENOUGH_NODES";
  private static final String REPAIR =
      CURRENT_SPEC + " MIN_TWO_NODES REPLICATION_FACTOR_UNCHANGED RESTART_EFFECTIVE";
  private static final String FEW_LOSSES =
      " LOSS_HISTORY_KNOWN LOSSES_BELOW_REPLICATION_FACTOR ISOLATED_NODE_EMPTY";

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "restart, MEMBER, AS_SPECIFIED,"
        + PLANNED
        + " BELOW_DATA_LIMIT DELETES_KEPT TARGET_READY HOLD_PREPARED REPLICATION_FACTOR_UNCHANGED RESTART_EFFECTIVE",
    "pod eviction, MEMBER, WITH_VOLUMES," + OTHER_COPIES + " HOLD_PREPARED BELOW_DATA_LIMIT",
    "removal of a member, MEMBER, NEVER," + REMOVAL,
    "removal of an unready pod, UNREADY_POD, NEVER," + REMOVAL + " STATE_KNOWN",
    "removal of an empty pod, NOTHING, NEVER," + CURRENT_SPEC + " NO_OTHER_DISRUPTION",
    "repair, UNREADY_POD, AS_SPECIFIED,"
        + REPAIR
        + FEW_LOSSES
        + " STATE_KNOWN TARGET_UNHEALTHY TARGET_OUTDATED",
    "repair with refill, STORED_COPY, AS_SPECIFIED,"
        + REPAIR
        + " OTHERS_HOLD_RECORDS TARGET_UNHEALTHY TARGET_OUTDATED",
    "replacement of a lost pod, LOST_POD, AS_SPECIFIED,"
        + REPAIR
        + FEW_LOSSES
        + " WAS_REPLICATED LOST_SERVER_GONE VOLUMES_EXCLUSIVE",
    "hibernation, MEMBER, ON_RESUME,"
        + CURRENT_SPEC
        + ROOM
        + " MIN_TWO_NODES NO_OTHER_DISRUPTION DATA_PERSISTED METADATA_PERSISTED BELOW_DATA_LIMIT"
  })
  void disruptionNeedsAStableClusterAndItsOwnChecks(
      String name, Stops stops, Returns returns, String checks) {
    List<String> pods = returns == Returns.ON_RESUME ? List.of() : List.of("demo-0-2");

    assertThat(Invariants.requiredFor(new Effect(pods, stops, returns)))
        .as(name)
        .containsAll(
            Stream.of((STABLE_CLUSTER + checks).split("\\s+")).map(SafetyCheck::valueOf).toList());
  }
}
