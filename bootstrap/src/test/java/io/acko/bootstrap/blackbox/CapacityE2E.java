package io.acko.bootstrap.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@EndToEnd
@Tag("full")
class CapacityE2E {
  private static final String SPEC =
      """
      size: 2
      aerospikeConfig:
        namespaces:
          - name: test
            replication-factor: 2
            storage-engine: {type: memory, data-size: %d, stop-writes-used-pct: 20}
      """;

  @Test
  void reportsStopWritesAndAppliesLargerDataSize(ClusterUnderTest cluster) {
    cluster.start(SPEC.formatted(512L << 20));

    cluster.records().fill();

    assertThat(cluster.awaitCondition("StopWrites", "True").getMessage())
        .contains("Namespace test");
    cluster.awaitCondition("Ready", "False");

    cluster.patch(SPEC.formatted(1536L << 20));
    cluster.awaitCompleted();

    cluster.awaitCondition("Ready", "True");
    assertThat(cluster.events("StopWritesEnded")).isNotEmpty();
    cluster.assertNoRecordLost();
  }
}
