package io.acko.domain.pod.speed;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.aerospike.info.InfoFields;
import java.time.Duration;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberReadingsTest {
  private static NamespaceLoad load(String response) {
    return NamespaceLoad.of(InfoFields.read(response, ';').known().orElseThrow());
  }

  @ParameterizedTest
  @CsvSource({
    "objects=5, false",
    "file[0].write_q=1;defrag_q=50, false",
    "file[0].write_q=0;file[1].write_q=2, true",
    "device[0].write_q=0;device[0].shadow_write_q=9, true",
    "stripe[0].backing_write_q=3, true"
  })
  void findsAQueueOnAnyDisk(String response, boolean hasQueue) {
    assertThat(load(response).hasQueue()).isEqualTo(hasQueue);
  }

  @Test
  void readsTheCounters() {
    assertThat(
            load(
                "stop_writes=true;client_read_timeout=1;retransmit_all_write_repl_write=2;retransmit_all_read_dup_res=4;"
                    + "migrate_record_retransmits=8;migrate_record_receives=7;migrate_tx_partitions_active=3;"
                    + "migrate_tx_partitions_remaining=90;data_used_bytes=9;client_write_timeout=x"))
        .isEqualTo(new NamespaceLoad(false, true, 15, 7, Double.POSITIVE_INFINITY, 3, 90));
  }

  /** Each record has 1 MiB, and the senders react within 0.6 seconds. */
  @ParameterizedTest
  @CsvSource({
    "file[0].write_q=0, 40",
    "file[0].write_q=0;file[1].write_q=0, 80",
    "file[0].write_q=0;storage-engine.max-write-cache=134217728, 104"
  })
  void safeRateFillsTheFreePartOfTheWriteCache(String disks, double mebibytes) {
    assertThat(load("objects=2;data_used_bytes=2097152;" + disks).safeRecordsPerSecond() * 0.6)
        .isCloseTo(mebibytes, Offset.offset(0.001));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{a}-read:msec,50.0,0.50,0.00;{a}-write:msec,41.4,35.27,11.59,1.01,1.00 | PT0.008S",
        "{a}-read:msec,50.0,1.00,0.00;{a}-write:                                | PT0.001S",
        "{a}-read:usec,10.0,99.00,50.00,0.00                                    | PT0.000004S",
        "{a}-read:msec,9.9,99.00,50.00;{a}-batch-sub-read:msec,50.0,99.00       | PT0S",
        "ERROR:4:unrecognized command                                           | PT0S"
      })
  void latencyIsTheWorstPercentileOfReadsAndWrites(String response, Duration latency) {
    assertThat(ClientLatency.in(response)).isEqualTo(latency);
  }
}
