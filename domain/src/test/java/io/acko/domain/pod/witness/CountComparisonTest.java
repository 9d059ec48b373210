package io.acko.domain.pod.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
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

  /**
   * Each run is a number of readings that are equal, lower or higher on the replica, or changed.
   */
  @ParameterizedTest
  @CsvSource({
    "true, 8e",
    "false, 7e",
    "false, 8l",
    "false, 8h",
    "false, 7e 1c",
    "true, 7e 1c 1e",
    "false, 7e 1l 1e",
    "true, 7e 1l 2e",
    "true, 8e 9l",
    "false, 20l 15e",
    "true, 20l 16e"
  })
  void equalReadingsMustOutnumberTheOthers(boolean areEqual, String runs) {
    CountComparison comparison = CountComparison.NEW;
    for (String run : runs.split(" ")) {
      CountComparison.Reading reading =
          switch (run.charAt(run.length() - 1)) {
            case 'e' -> reading(5, 5, 5);
            case 'l' -> reading(5, 4, 5);
            case 'h' -> reading(5, 6, 5);
            default -> reading(5, 5, 6);
          };
      for (int left = Integer.parseInt(run.substring(0, run.length() - 1)); left > 0; left--) {
        comparison = comparison.after(reading);
      }
    }

    assertThat(comparison.showsEqualCounts()).isEqualTo(areEqual);
  }

  @Test
  void partitionsOfOtherServersDoNotMatter() {
    CountComparison.Reading reading =
        new CountComparison.Reading(
            counts("A", 0), List.of(counts("S", 4), counts("S", 5)), counts("A", 0));

    assertThat(
            Stream.iterate(CountComparison.NEW, one -> one.after(reading))
                .skip(CountComparison.LEAD)
                .findFirst())
        .get()
        .matches(CountComparison::showsEqualCounts);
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
