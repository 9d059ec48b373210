package io.acko.bootstrap.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.aerospike.client.AerospikeClient;
import com.aerospike.client.Bin;
import com.aerospike.client.Key;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@EndToEnd
@Tag("full")
class RefillE2E {

  @Test
  void deletedRecordsStayDeletedInARollingRestart(ClusterUnderTest cluster) {
    cluster.start(KeptDataE2E.onPvc(3, false));
    Key[] deleted =
        IntStream.range(0, 200).mapToObj(i -> new Key("test", "deleted", i)).toArray(Key[]::new);
    try (AerospikeClient client = cluster.records().connect()) {
      Stream.of(deleted).forEach(key -> client.put(null, key, new Bin("value", 1)));
      Stream.of(deleted).forEach(key -> client.delete(null, key));
    }

    cluster.patch(
        """
        lifecycle: {onPlannedRestart: Refill}
        aerospikeConfig: {service: {proto-fd-max: 16000}}
        """);
    cluster.awaitCompleted();

    try (AerospikeClient client = cluster.records().connect()) {
      assertThat(client.exists(null, deleted)).containsOnly(false);
    }
    assertThat(cluster.events("RefillAuthorized")).hasSize(3);
    assertThat(cluster.events("RefillAbandoned")).isEmpty();
    cluster.assertNoRecordLost();
  }
}
