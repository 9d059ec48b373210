package io.acko.domain.pod.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CountComparisonTest {
  private static final String HEADER = "namespace:partition:state:records;";

  private static PartitionCounts counts(String state, long records) {
    return PartitionCounts.parse(
            "test", HEADER + "tests:7:S:99;test:7:%s:%d;test:8:S:1".formatted(state, records))
        .orElseThrow();
  }

  /** Returns a reading in which a third member does not hold the partition. */
  static CountComparison.Reading reading(long before, long replica, long after) {
    return new CountComparison.Reading(
        counts("S", before), List.of(counts("A", 0), counts("S", replica)), counts("S", after));
  }

  /** Each letter is a reading: equal, lower or higher on the replica, or changed on this server. */
  @ParameterizedTest
  @CsvSource({
    "true, eee",
    "false, ee",
    "false, lll",
    "false, hhh",
    "false, eec",
    "true, ecece",
    "false, eele",
    "true, eelee",
    "true, eeelll",
    "false, llllllllleeeeeeee",
    "true, llllllllleeeeeeeee"
  })
  void equalReadingsMustOutnumberTheOthers(boolean areEqual, String readings) {
    CountComparison comparison = CountComparison.NEW;
    for (int index = 0; index < readings.length(); index++) {
      comparison =
          comparison.after(
              switch (readings.charAt(index)) {
                case 'e' -> reading(5, 5, 5);
                case 'l' -> reading(5, 4, 5);
                case 'h' -> reading(5, 6, 5);
                default -> reading(5, 5, 6);
              });
    }

    assertThat(comparison.showsEqualCounts()).isEqualTo(areEqual);
  }

  @Test
  void partitionsOfOtherServersDoNotMatter() {
    CountComparison.Reading reading =
        new CountComparison.Reading(
            counts("A", 0), List.of(counts("S", 4), counts("S", 5)), counts("A", 0));

    assertThat(CountComparison.NEW.after(reading).after(reading).after(reading).showsEqualCounts())
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "ERROR:4:unknown",
        HEADER,
        HEADER + "other:1:S:1",
        HEADER + "test:1:S",
        HEADER + "test:4096:S:1",
        HEADER + "test:1:S:x",
        "namespace:partition:state;test:1:S",
        "namespace:partition:records;test:1:1",
        "namespace:state:records;test:S:1"
      })
  void malformedResponseGivesNoCounts(String response) {
    assertThat(PartitionCounts.parse("test", response)).isEmpty();
  }
}
