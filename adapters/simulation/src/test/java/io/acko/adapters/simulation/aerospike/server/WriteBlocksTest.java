package io.acko.adapters.simulation.aerospike.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected blocks were measured on server 8.1.2 with a file of 1 GiB, without its header. */
class WriteBlocksTest {
  private static final double OPEN_BLOCKS = 3;

  @ParameterizedTest
  @CsvSource({
    "100064, 5900, 0, 72",
    "100064, 0, 5900, 99",
    "100064, 590, 5900, 107",
    "100064, 0, 4425, 76",
    "3145792, 140, 0, 70",
    "3145792, 0, 140, 72"
  })
  void countsBlocksAsTheServerDoes(long recordBytes, int fresh, int overwritten, double measured) {
    WriteBlocks blocks = new WriteBlocks(recordBytes, 50);

    double bytes = fresh * blocks.perFreshRecord() + overwritten * blocks.perOverwrittenRecord();

    assertThat(bytes / WriteBlocks.BYTES).isCloseTo(measured, within(OPEN_BLOCKS));
  }
}
