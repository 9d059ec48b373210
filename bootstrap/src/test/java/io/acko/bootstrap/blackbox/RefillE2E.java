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
  private static final Key[] DELETED =
      IntStream.range(0, 200).mapToObj(i -> new Key("test", "deleted", i)).toArray(Key[]::new);

  @Test
  void deletedRecordsStayDeletedInARollingRestartByDefault(ClusterUnderTest cluster) {
    startAndDelete(cluster);

    cluster.patch("aerospikeConfig: {service: {proto-fd-max: 16000}}");
    cluster.awaitCompleted();

    assertThat(cluster.history().deleted()).hasSize(3);
    assertOnlyDeletedRecordsAreGone(cluster);
  }

  @Test
  void deletedRecordsStayDeletedInARefill(ClusterUnderTest cluster) {
    startAndDelete(cluster);

    cluster.patch(
        """
        lifecycle: {onPlannedRestart: Refill}
        aerospikeConfig: {service: {proto-fd-max: 16000}}
        """);
    cluster.awaitCompleted();

    assertThat(cluster.events("RefillAuthorized")).hasSize(3);
    assertThat(cluster.events("RefillAbandoned")).isEmpty();
    assertOnlyDeletedRecordsAreGone(cluster);
  }

  private static void startAndDelete(ClusterUnderTest cluster) {
    cluster.start(KeptDataE2E.onPvc(3, false));
    try (AerospikeClient client = cluster.records().connect()) {
      Stream.of(DELETED).forEach(key -> client.put(null, key, new Bin("value", 1)));
      Stream.of(DELETED).forEach(key -> client.delete(null, key));
    }
  }

  private static void assertOnlyDeletedRecordsAreGone(ClusterUnderTest cluster) {
    try (AerospikeClient client = cluster.records().connect()) {
      assertThat(client.exists(null, DELETED)).containsOnly(false);
    }
    assertThat(cluster.deletesReport()).isEmpty();
    cluster.assertNoRecordLost();
  }
}
