package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.StorageUsage;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulated user must not hide a needless wait by following its advice. */
class StatusFollowerTest {
  private static final long FILE_BYTES = 4L << 30;
  private static final int RECORDS = 2_000;
  private static final Duration A_WHILE = Duration.ofMinutes(3);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(5);

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "records filled the disk to the threshold, 52, false, false, true",
    "only the gaps reach the threshold, 40, true, false, false",
    "the gaps reached the threshold before the records shrank, 40, true, true, true",
    "the disk never came near the threshold before the records shrank, 20, true, true, false"
  })
  void raisesTheEvictionThresholdOnlyIfTheDiskMayReachIt(
      String situation, int usedPercent, boolean fragmented, boolean shrinks, boolean follows) {
    cluster
        .spec()
        .size(1)
        .pvcs(true)
        .storageEngine(JsonObject.build().put("evict-used-pct", 50).build());
    cluster.start();
    cluster.client().add(RECORDS);
    StatusFollower user = new StatusFollower(cluster.env());
    user.runInfoCommands();
    Mesh mesh = cluster.env().aerospike().mesh();
    mesh.setRecordBytes(FILE_BYTES * usedPercent / 100 / RECORDS);
    if (fragmented) {
      mesh.fragment();
    }
    cluster.advance(A_WHILE);
    if (shrinks) {
      mesh.setRecordBytes(StorageUsage.RECORD_BYTES);
    }

    cluster.env().operator().injectedBug(InjectedBugs.alteringStatus(StatusFollowerTest::waiting));
    // Any edit makes the operator write its status.
    cluster.edit(spec -> spec.paused(true)).advance(Duration.ofSeconds(10));

    assertThat(cluster.status().problem(Reason.CAPACITY_THRESHOLD)).isPresent();
    assertThat(user.hasAdviceToFollow()).as(situation).isEqualTo(follows);
  }

  private static ClusterStatus waiting(ClusterStatus status) {
    Problem wait =
        new Problem(
            Reason.CAPACITY_THRESHOLD,
            "records are evicted when deleted records return; set evict-used-pct to 65");
    return status.toBuilder().problems(List.of(wait)).build();
  }
}
