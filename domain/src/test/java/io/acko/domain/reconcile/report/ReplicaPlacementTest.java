package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.status.FaultTolerance;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Four pods have two replicas of six partitions, so that each two pods share one partition. */
class ReplicaPlacementTest {
  private static final byte[] PARTITIONS = {0b000111, 0b011001, 0b101010, 0b110100};
  private static final String ADVICE =
      " (to survive a zone, a cluster needs more replicas than it has pods in that zone)";

  @Test
  void survivesWhileExactlyTheMinimumRemains() {
    assertThat(tolerance(3, "a", "b", "c", "d").summary())
        .isEqualTo(
            "survives the loss of any one Kubernetes node; survives the loss of any one zone");
  }

  @Test
  void wouldStopServingWithoutAZoneThatLeavesFewerPodsThanTheMinimum() {
    FaultTolerance tolerance = tolerance(3, "a", "b", "b", "c");

    assertThat(tolerance.outageWithoutNodes()).isEmpty();
    assertThat(tolerance.outageWithoutZones()).containsExactly("b");
    assertThat(tolerance.summary())
        .endsWith(
            "; would stop serving without zone b, which has all replicas of 17% of the partitions"
                + ADVICE);
  }

  @Test
  void wouldOnlyLoseRecordsWithoutAMinimum() {
    assertThat(tolerance(1, "a", "b", "b", "c").summary())
        .endsWith("; would lose 17% of the partitions with zone b" + ADVICE);
  }

  @Test
  void highMinimumStopsTheServiceAlthoughEveryRecordKeepsAReplica() {
    assertThat(tolerance(4, "a", "b", "c", "d").summary())
        .isEqualTo(
            "would stop serving without Kubernetes node node-0; would stop serving without zone a");
  }

  @Test
  void namesNoZoneWhileOneIsUnknown() {
    FaultTolerance tolerance = tolerance(3, "", "b", "b", "c");

    assertThat(tolerance.outageWithoutZones()).isEmpty();
    assertThat(tolerance.summary()).endsWith("; the zones are unknown");
  }

  /** Puts each pod on its own Kubernetes node, in the given zone. */
  private static FaultTolerance tolerance(int minimum, String... zones) {
    TestCluster cluster =
        TestCluster.stable(4).reporting("service/min-cluster-size", String.valueOf(minimum));
    Map<String, String> zoneOfNode = new TreeMap<>();
    for (int i = 0; i < zones.length; i++) {
      String bitmap = Base64.getEncoder().encodeToString(new byte[] {PARTITIONS[i]});
      cluster.pod("demo-0-" + i).on("node-" + i).responses().set("replicas", "test:0,1," + bitmap);
      zoneOfNode.put("node-" + i, zones[i]);
    }
    FaultTolerance earlier =
        new FaultTolerance(
            new TreeMap<>(), new TreeMap<>(), List.of(), List.of(), new TreeMap<>(zoneOfNode));
    cluster.status(cluster.status().toBuilder().faultTolerance(Optional.of(earlier)).build());
    return ReplicaPlacement.of(cluster.observed()).faultTolerance().orElseThrow();
  }
}
