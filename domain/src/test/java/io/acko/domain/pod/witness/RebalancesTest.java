package io.acko.domain.pod.witness;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.pod.Responses;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RebalancesTest {
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # lost, size before, size, fresh partitions, records, replicas
          true,  5, 3, 1, 1, 2
          true,  4, 2, 1, 1, 2
          false, 5, 2, 1, 1, 2
          false, 0, 3, 1, 1, 2
          false, 5, 3, 0, 1, 2
          false, 5, 3, 1, 0, 2
          false, 5, 3, 1, 1, 1
          """)
  void onlyAMajorityWithRecordsAndReplicasShowsALoss(
      boolean isLost, int before, int size, int fresh, int records, int replicas) {
    String fields =
        "migrate_fresh_partitions=%d;objects=%d;effective_replication_factor=%d"
            .formatted(fresh, records, replicas);

    assertThat(Rebalances.hasLostPartitions(before, size, Responses.fields(fields)))
        .isEqualTo(isLost);
  }
}
