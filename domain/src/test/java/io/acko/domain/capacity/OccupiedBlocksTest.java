package io.acko.domain.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.acko.domain.failure.Reading;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The file has 100 GiB, so an amount in GiB is also a percentage. */
class OccupiedBlocksTest {
  private static final long GIB = 1L << 30;
  private static final NamespaceLimits FILE =
      new NamespaceLimits(NamespaceLimits.Medium.FILES, 1, 100 * GIB, false, Map.of(), Map.of());

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "small records without updates, 1, 40, 40, 60, 60",
    "two records fill three quarters of a block, 3072, 30, 40, 60, 80",
    "an empty node receives large records, 3072, 0, 0, 60, 80",
    "arriving records get the gaps of the present ones, 1, 40, 52, 60, 78",
    "gaps from deletes grow only as far as updates would cause, 1, 20, 38, 60, 83",
    "arriving records do not fill gaps, 1, 20, 38, 30, 48",
    "leaving records free no block above the threshold, 1, 60, 60, 45, 60",
    "without a change the measurement counts, 1, 55, 80, 55, 80"
  })
  void forecastsTheOccupiedBlocks(
      String situation,
      long recordKibibytes,
      double live,
      double occupied,
      long data,
      double expected) {
    OccupiedBlocks present = new OccupiedBlocks(live * GIB, (occupied - live) * GIB);
    Load load = Load.of(data * GIB / (recordKibibytes << 10), data * GIB);

    assertThat(present.migratedTo(load, FILE).bytes() / GIB)
        .as(situation)
        .isCloseTo(expected, within(0.5));
  }

  @ParameterizedTest
  @CsvSource({"true, 70", "false, 80"})
  void returningRecordsTakeNewBlocksOnlyOnTheOtherNodes(boolean starts, double expected) {
    NodeStorage storage =
        new NodeStorage(
            FILE,
            new OccupiedBlocks(40.0 * GIB, 30.0 * GIB),
            new DeadRecords(10.0 * GIB, 10.0 * GIB),
            new DeadRecords(10.0 * GIB, 10.0 * GIB));
    NodeCapacity node =
        new NodeCapacity(
            "a",
            new Reading.Known<>("a"),
            Map.of("test", storage),
            new NodeMemory(0, 0, 0),
            starts ? NodeCapacity.Start.SAME_ID : NodeCapacity.Start.NONE);

    NodeCapacity other = node.copyAs("b").withStorage("test", _ -> storage).restarted(List.of());

    List<Usage> usages =
        new NodeForecast(
                node,
                Map.of("test", Load.of(40L << 20, 40 * GIB)),
                new Layout(List.of(node, other), Map.of("test", 2)))
            .usages();

    assertThat(usages).extracting(Usage::limit).containsExactly(Limit.FREE_BLOCKS);
    assertThat(usages.getFirst().expected() / GIB).isCloseTo(expected, within(0.5));
  }
}
