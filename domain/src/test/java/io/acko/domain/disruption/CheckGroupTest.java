package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CheckGroupTest {
  /** One row per check, in reporting order; one column per profile, in declaration order. */
  private static final String MATRIX =
      """
      check                     CALM RESTART THAW REPAIR SALVAGE REMOVAL DISCARD HALT SURRENDER
      GENERATION_OBSERVED       .    x       x    x      x       x       x       x    x
      NOT_PAUSED                .    x       x    x      x       x       x       x    x
      MAINTENANCE_TIME          .    x       x    .      .       x       .       .    .
      ALONE                     .    x       x    .      .       x       x       x    .
      SETS_SETTLED              .    x       x    x      x       x       x       x    x
      SUBJECT_SERVES            .    x       x    .      .       .       .       .    .
      SUPERSEDED                .    .       .    x      x       .       .       .    .
      SUBJECT_BROKEN            .    .       .    x      x       .       .       .    .
      STATE_KNOWN               .    .       .    x      .       x       .       .    .
      NOTHING_DIES_WITH_THE_POD .    .       .    .      x       .       .       .    .
      BROKEN_LEAVES_BY_CONSENT  .    .       .    .      .       x       .       .    .
      OTHERS_SERVE              x    x       x    x      .       x       x       x    .
      NOBODY_LEFT_OVER          x    x       x    x      .       x       x       x    .
      TWO_REMAIN                x    x       x    x      .       x       .       x    .
      SERVERS_ANSWER            x    x       x    x      .       x       x       x    .
      IDS_DIFFER                x    x       x    x      .       x       x       x    .
      SIZE                      x    x       x    x      .       x       x       x    .
      INTEGRITY                 x    x       x    x      .       x       x       x    .
      MEMBERSHIP                x    x       x    x      .       x       x       x    .
      REBALANCED                x    x       .    x      .       x       x       x    .
      NOTHING_MIGRATES          x    x       x    x      .       x       x       x    .
      ONE_KEY                   x    x       x    x      .       x       x       x    .
      STABLE                    x    x       .    x      .       x       x       x    .
      KEY_CHANGED               x    x       x    x      .       x       x       x    .
      NAMESPACES_AGREE          x    x       x    x      .       x       x       x    .
      FACTORS_KEPT              .    x       x    x      x       .       .       .    .
      WRITES_GO_ON              .    x       x    .      .       x       .       .    .
      CLOCKS_AGREE              .    x       x    .      .       x       .       .    .
      COPIES_REMAIN             .    x       x    .      .       x       .       .    .
      RECORDS_KEPT              .    .       .    .      .       .       .       x    .
      CANARY_RELEASED           .    x       x    .      .       .       .       .    .
      PAST_KNOWN                .    .       .    x      .       .       .       .    .
      LOSSES_BEARABLE           .    .       .    x      .       .       .       .    .
      STRAY_HAS_NOTHING         .    .       .    x      .       .       .       .    .
      NODES_REMAIN              .    .       .    .      .       x       .       .    .
      ROOM_REMAINS              .    .       .    .      .       x       .       .    .
      RECORDS_COUNTED           .    .       .    .      .       x       .       .    .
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
