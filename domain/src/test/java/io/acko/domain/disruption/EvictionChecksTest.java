package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.FullText;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.EvictionChecks;
import io.acko.domain.disruption.checks.SafetyResult;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Eviction thresholds, and what the PDB makes of the safety checks. */
class EvictionChecksTest {
  private static final String POD = "demo-0-2";
  private static final String NEAR_THRESHOLD = "nsup-period=5 storage-engine.evict-used-pct=12";

  /** Each node uses 10% of its storage. */
  @ParameterizedTest
  @CsvSource({
    "3, nsup-period=5 storage-engine.evict-used-pct=15, true",
    "3, nsup-period=5 storage-engine.evict-used-pct=16, false",
    "5, nsup-period=5 storage-engine.evict-used-pct=16, false",
    "3, nsup-period=5 storage-engine.evict-used-pct=12 non_expirable_objects=666, false",
    "3, nsup-period=5 storage-engine.evict-used-pct=12 non_expirable_objects=999, true",
    "3, data_used_pct=45, false",
    "3, data_used_pct=47, true",
    "3, indexes-memory-budget=4194304 indexes_memory_used_pct=73, true",
    "3, sindex_used_bytes=?, true",
    "3, nsup-period=0 storage-engine.evict-used-pct=12, false",
    "3, nsup-period=5 storage-engine.evict-used-pct=90 data_used_bytes=?, true",
    "3, nsup-period=5 indexes-memory-budget=9000 indexes_memory_used_pct=40 evict-indexes-memory-pct=50, true",
    "3, nsup-period=5 indexes-memory-budget=9000 indexes_memory_used_pct=20 evict-indexes-memory-pct=50, false"
  })
  void thresholdBlocksRestartScaleDownAndEvictionAlike(
      int size, String statistics, boolean blocked) {
    TestCluster cluster = reporting(TestCluster.stable(size), statistics);

    assertThat(
            isSafe(cluster, DisruptionRequest.restart(List.of(POD), RestartReason.CONFIG_CHANGED)))
        .isEqualTo(!blocked);
    assertThat(isSafe(cluster, DisruptionRequest.scaleDown("demo-0", size, "demo-0-" + (size - 1))))
        .isEqualTo(!blocked);
    assertThat(checks(cluster).evictableMembers(1)).isEqualTo(blocked ? 0 : 1);
  }

  /** Each node has 666 records, of which the last nsup cycle counted 650 without a TTL. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1:buckets=600,0,0 | expired_objects=0 | 0 | 1",
        "1:buckets=600,0,0 | non_expirable_objects=680 | 0 | 1",
        "1:buckets=600,0,0 | storage-engine.evict-used-pct=12 | 0 | 0",
        "1:buckets=600,0,10 | expired_objects=0 | 0 | 0",
        "864:buckets=600,0,0 | expired_objects=0 | 0 | 0",
        "1:buckets=0,0,0 | expired_objects=0 | 0 | 0",
        "1:buckets=600,0,0 | expired_objects=0 | 60 | 0",
        "1:buckets=600,0,0 | default-ttl=60 | 0 | 0",
        "1:buckets=600,0,0 | expired_objects=1 | 0 | 0",
        "1:buckets=600,0,0 | evicted_objects=1 | 0 | 0",
        "1:buckets=600,0,0 | non_expirable_objects=600 | 0 | 0",
        "1:buckets=660,0,0 | non_expirable_objects=0 storage-engine.evict-used-pct=12 | 0 | 0",
        "1:buckets=660,0,0 | non_expirable_objects=0 storage-engine.evict-used-pct=8 | 0 | 1",
        "1:buckets=600,0,0 | non_expirable_objects=0 storage-engine.evict-used-pct=8 | 0 | 0",
        "1:buckets=600,0,0 | nsup-hist-period=0 | 0 | 0",
        "1:buckets=600,0,0 | nsup-hist-period=86400 | 0 | 0"
      })
  void aboveTheThresholdTheHistogramShowsThatNoRecordHasATtl(
      String histogram, String statistic, int ttlOfSet, int evictable) {
    TestCluster cluster =
        reporting(
            TestCluster.stable(3),
            "nsup-period=5 storage-engine.evict-used-pct=9"
                + " non_expirable_objects=650 default-ttl=0 nsup-hist-period=3600 "
                + statistic);
    for (String pod : cluster.podNames()) {
      cluster
          .pod(pod)
          .responses()
          .set("histogram:namespace=test;type=ttl", "units=seconds:bucket-width=" + histogram)
          .set("sets/test", "ns=test:set=s:default-ttl=" + ttlOfSet + ";");
    }

    assertThat(checks(cluster).evictableMembers(1)).isEqualTo(evictable);
  }

  @Test
  void nodesThatHoldEveryRecordTakeOverNothing() {
    TestCluster cluster =
        reporting(TestCluster.stable(2), "nsup-period=5 storage-engine.evict-used-pct=10");

    assertThat(checks(cluster).evictableMembers(1)).isOne();
  }

  @Test
  void allowsOnlyAsManyEvictionsAsTheOthersHaveRoomFor() {
    TestCluster cluster =
        reporting(
            TestCluster.stable(5),
            "effective_replication_factor=3 replication-factor=3 nsup-period=5 storage-engine.evict-used-pct=16");

    assertThat(checks(cluster).evictableMembers(2)).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {NEAR_THRESHOLD, "effective_replication_factor=1", "objects=500"})
  void consentOrADeclaredCacheLetsTheDrainGoOn(String risk) {
    TestCluster cluster = reporting(TestCluster.stable(3), risk).withHistoryUpdated();

    assertThat(checks(cluster).evictableMembers(1)).isZero();
    String refusal = checks(cluster).refusal().map(FullText::of).orElseThrow();
    assertThat(checks(cluster.copy().acceptOffer(refusal)).evictableMembers(1)).isOne();
    assertThat(checks(cluster.withSpec(asCache(cluster.spec()))).evictableMembers(1)).isOne();
  }

  @Test
  void machineWithAWrongClockCanBeDrained() {
    TestCluster cluster =
        TestCluster.stable(3)
            .reporting("statistics/cluster_clock_skew_ms", "60000")
            .reporting("namespace/test/clock_skew_stop_writes", "true");

    assertThat(checks(cluster).evictableMembers(1)).isOne();
  }

  @ParameterizedTest
  @CsvSource({"1500, 0", "?, 0", "0, 1"})
  void onlyPodInMemoryIsEvictableOnlyWhileItIsEmpty(String records, int evictable) {
    TestCluster cluster = reporting(TestCluster.stable(1), "objects=" + records);

    assertThat(checks(cluster).evictableMembers(1)).isEqualTo(evictable);
    assertThat(checks(cluster).refusal().isEmpty()).isEqualTo(evictable == 1);
  }

  @Test
  void onlyPodInMemoryIsEvictableWithConsentOrAsACache() {
    TestCluster cluster = TestCluster.stable(1);
    String refusal = checks(cluster).refusal().map(FullText::of).orElseThrow();

    assertThat(refusal)
        .contains(
            "demo-0-0 has the only copy of namespace test",
            "is not stored on a PVC",
            "allow-data-loss=test:demo-0-0@",
            "cacheNamespaces");
    assertThat(checks(cluster.copy().acceptOffer(refusal)).evictableMembers(1)).isOne();
    assertThat(checks(cluster.withSpec(asCache(cluster.spec()))).evictableMembers(1)).isOne();
  }

  /** An eviction does not pass through the operator, so it deletes no local PVC. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{storage: {deleteLocalStorageOnRestart: true, localStorageClasses: [standard]}}"
      })
  void onlyPodOnAPvcIsEvictable(String settings) {
    ClusterSpec spec =
        ClusterSpec.read(Clusters.persistent(1).document().overlaidBy(Doc.of(settings)));

    assertThat(checks(TestCluster.stable(spec, 1).withPvcs()).evictableMembers(1)).isOne();
  }

  @Test
  void onlyPodThatIgnoresItsFilesIsNotEvictable() {
    String spec =
        JsonPrinter.print(Clusters.persistent(1).document())
            .replace("\"filesize\"", "\"cold-start-empty\":true,\"filesize\"");
    TestCluster cluster = TestCluster.stable(ClusterSpec.read(Doc.of(spec)), 1).withPvcs();

    assertThat(checks(cluster).refusal().map(FullText::of).orElseThrow())
        .contains("cold-start-empty");
  }

  @Test
  void onlyPodIsNotEvictableWhileItsSuccessorWouldRepeatARecordEviction() {
    TestCluster cluster =
        reporting(
            TestCluster.stable(Clusters.persistent(1), 1).withPvcs(),
            "smd_evict_void_time=900000000");

    assertThat(checks(cluster).refusal().map(FullText::of).orElseThrow())
        .contains("allow-data-loss=test:evictions@");
  }

  @Test
  @Tag("B211")
  void brokenPodIsEvictableOnlyWhileTheOthersHoldEveryRecord() {
    TestCluster cluster = TestCluster.stable(4);
    cluster.pod(POD).down("CrashLoopBackOff");
    cluster.later(Duration.ofMinutes(1));
    assertThat(checks(cluster).allowsEvictingBrokenPods()).as("not noticed").isFalse();

    cluster.joined("B2");
    assertThat(checks(cluster).allowsEvictingBrokenPods()).isTrue();

    cluster.pod("demo-0-0").responses().set("statistics/migrate_partitions_remaining", "7");
    assertThat(checks(cluster).allowsEvictingBrokenPods()).as("migrating").isFalse();

    cluster.pod("demo-0-1").down("CrashLoopBackOff");
    assertThat(checks(cluster.joined("C3")).allowsEvictingBrokenPods())
        .as("both replicas")
        .isFalse();
  }

  private static ClusterSpec asCache(ClusterSpec spec) {
    return ClusterSpec.read(
        spec.document().overlaidBy(Doc.of("{lifecycle: {cacheNamespaces: [test]}}")));
  }

  private static TestCluster reporting(TestCluster cluster, String statistics) {
    for (String statistic : statistics.split(" ", -1)) {
      String[] pair = statistic.split("=", 2);
      cluster
          .podNames()
          .forEach(pod -> cluster.pod(pod).responses().set("namespace/test/" + pair[0], pair[1]));
    }
    return cluster;
  }

  private static boolean isSafe(TestCluster cluster, DisruptionRequest request) {
    return DisruptionGuard.check(cluster.safety(), request) instanceof SafetyResult.Safe;
  }

  private static EvictionChecks checks(TestCluster cluster) {
    return new EvictionChecks(cluster.context().safety());
  }
}
