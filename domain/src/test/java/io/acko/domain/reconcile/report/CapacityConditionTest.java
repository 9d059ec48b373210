package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CapacityConditionTest {
  private final List<String> events = new ArrayList<>();
  private TestCluster cluster = TestCluster.stable(3);

  /** Makes every node report these statistics, and reconciles. */
  private void report(String statistics) {
    for (String statistic : statistics.split(" +", -1)) {
      String[] pair = statistic.split("=", 2);
      String key = pair[0].contains("/") ? pair[0] : "namespace/test/" + pair[0];
      cluster.podNames().forEach(pod -> cluster.pod(pod).responses().set(key, pair[1]));
    }
    cluster.later(Duration.ofMinutes(1)).reconcile();
    cluster.lastResult().events().stream()
        .map(ClusterEvent::reason)
        .filter(reason -> reason.matches("(StopWrites|Capacity).*"))
        .forEach(events::add);
  }

  private Optional<String> reason(ConditionType type) {
    return cluster.status().trueCondition(type).map(Condition::reason);
  }

  @ParameterizedTest
  @CsvSource({
    "stop_writes=true data_used_pct=70, DataUsedPct, stop-writes-used-pct",
    "stop_writes=true data_avail_pct=4, DataAvailPct, stop-writes-avail-pct",
    "stop_writes=true indexes_memory_used_pct=104, IndexesMemoryBudget, indexes-memory-budget",
    "stop_writes=true statistics/system_free_mem_pct=9, SystemMemory, stop-writes-sys-memory-pct",
    "stop_writes=true, LimitReached, server log",
    "storage-engine.file[0]=/a storage-engine.file[0].free_wblocks=8 client_write_error=1, OutOfFreeBlocks, free blocks",
    "storage-engine.stripe[0].free_wblocks=1 client_write_error=1, OutOfFreeBlocks, free blocks",
    "sets/test=ns=test:set=s:objects=9:stop-writes-count=9;, SetQuota, set s"
  })
  void stopWritesNamesNamespaceAndCauseAndIsNotReady(
      String statistics, String reason, String cause) {
    report(statistics);

    assertThat(reason(ConditionType.STOP_WRITES)).contains(reason);
    assertThat(cluster.status().phaseReason()).contains("Namespace test", "demo-0-0", cause);
    assertThat(cluster.status().trueCondition(ConditionType.READY)).isEmpty();
  }

  @Test
  void stopWritesHasOneEventAtItsStartAndOneAtItsEnd() {
    report("stop_writes=true data_avail_pct=4");
    report("data_avail_pct=30");
    assertThat(reason(ConditionType.STOP_WRITES)).contains("DataAvailPct");
    report("stop_writes=false");
    report("stop_writes=false");

    assertThat(events).containsExactly("StopWrites", "StopWritesEnded");
    assertThat(reason(ConditionType.READY)).isPresent();
  }

  @Test
  void stopWritesLastsWhileTheFullNodeDoesNotRespond() {
    cluster.pod("demo-0-0").responses().set("namespace/test/stop_writes", "true");
    report("data_used_pct=10");
    cluster.pod("demo-0-0").unreachable();
    cluster.later(Duration.ofMinutes(1)).reconcile();

    assertThat(reason(ConditionType.STOP_WRITES)).isPresent();
  }

  @Test
  void usageAroundAThresholdChangesTheWarningOnce() {
    report("data_used_pct=47");
    ClusterStatus first = cluster.status();
    List.of(46, 48, 44, 47).forEach(used -> report("data_used_pct=" + used));

    assertThat(reason(ConditionType.DEGRADED)).contains("NoRoomForNodeLoss");
    assertThat(reason(ConditionType.READY)).isPresent();
    assertThat(cluster.status().namespaces()).isEqualTo(first.namespaces());
    assertThat(cluster.status().problem(Category.CAPACITY))
        .isEqualTo(first.problem(Category.CAPACITY));
    report("data_used_pct=40");
    assertThat(events).containsExactly("CapacityLow", "CapacityRecovered");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void clusterWithAllDataOnEveryNodeIsWarnedOnlyWhenNearlyFull(int size) {
    cluster = TestCluster.stable(size);
    report("data_used_pct=55");
    assertThat(reason(ConditionType.DEGRADED)).isEmpty();
    report("data_used_pct=57");
    assertThat(reason(ConditionType.DEGRADED)).contains("NearlyFull");
  }

  @Test
  void cacheAtItsEvictionThresholdIsNotWarned() {
    report("data_used_pct=61 storage-engine.evict-used-pct=60 nsup-period=120");

    assertThat(reason(ConditionType.DEGRADED)).isEmpty();
  }
}
