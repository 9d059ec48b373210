package io.acko.domain.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Forecasts a cold start on files of which 85% of the blocks are occupied. */
class DeadRecordsTest {
  private static final long GIB = 1L << 30;

  private final TestCluster cluster = TestCluster.stable(3);

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "small truncation, 55, 55, truncate_lut=1, false",
    "large truncation, 70, 30, truncate_lut=1, true",
    "few deletes, 55, 55, client_delete_success=10, false",
    "few deletes and many expirations, 70, 30, client_delete_success=10, false",
    "deletes of the large records, 70, 30, client_delete_success=50000, true",
    "many records replaced, 55, 55, client_delete_success=2000000, true"
  })
  void expectsWhatWasSeenToGo(String name, int before, int after, String removal, boolean stops) {
    report(before, "truncate_lut=0");
    report(after, removal);

    assertThat(reachedByStart().contains(Limit.USED)).as(name).isEqualTo(stops);
  }

  @Test
  void forgetsAFallFromBeforeTheFirstRemoval() {
    report(70, "truncate_lut=0");
    report(55, "truncate_lut=0");
    report(55, "truncate_lut=1");

    assertThat(reachedByStart()).isEmpty();
  }

  @Test
  void expectsAnEvictionIfNewRecordsCouldHideALargeTruncation() {
    report(55, "storage-engine.evict-used-pct=65");
    assertThat(reachedByStart()).isEmpty();

    report(55, "truncate_lut=1");
    assertThat(reachedByStart()).containsOnly(Limit.EVICT_USED);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a small set, 55, 0, false",
    "a large set that is loaded again, 55, 20, true",
    "a large set whose room another set takes, 35, 0, true"
  })
  void onlyALargeTruncationOfASetIsExpectedToEvict(
      String name, int lowest, int gibInSet, boolean evicts) {
    String threshold = "storage-engine.evict-used-pct=65";
    String set =
        "ns=test:set=tmp:objects=10:data_used_bytes=%d:truncate_lut=1;".formatted(gibInSet * GIB);
    report(55, threshold);

    cluster.podNames().forEach(pod -> cluster.pod(pod).responses().set("sets/test", set));
    report(lowest, threshold);
    report(55, threshold);

    assertThat(reachedByStart().contains(Limit.EVICT_USED)).as(name).isEqualTo(evicts);
  }

  private void report(int usedPercent, String statistic) {
    List<String> statistics =
        List.of(
            "storage-engine.file[0]=/a",
            "storage-engine.file[0].free_wblocks=1920",
            "data_total_bytes=" + 100 * GIB,
            "data_used_bytes=" + usedPercent * GIB,
            "data_used_pct=" + usedPercent,
            "objects=10000000",
            "master_objects=5000000",
            statistic);
    for (String one : statistics) {
      String[] pair = one.split("=", 2);
      cluster
          .podNames()
          .forEach(pod -> cluster.pod(pod).responses().set("namespace/test/" + pair[0], pair[1]));
    }
    cluster.later(Duration.ofMinutes(1)).reconcile();
  }

  private List<Limit> reachedByStart() {
    return ClusterCapacity.of(cluster.observed(), cluster.podNames(), Instant.MAX)
        .known()
        .orElseThrow()
        .starting(List.of("demo-0-2"), node -> node.restarted(List.of()))
        .breaches()
        .stream()
        .map(Usage::limit)
        .toList();
  }
}
