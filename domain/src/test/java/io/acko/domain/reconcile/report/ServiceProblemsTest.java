package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.FullText;
import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.aerospike.info.RunningConfig;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceProblemsTest {
  private static final String POD = "demo-0-1";
  private static final String FILE =
      "storage-engine.file[0]=/a storage-engine.file[0].free_wblocks=99 ";
  private static final String EVICTS =
      "storage-engine.evict-used-pct=50 nsup-period=120 data_used_pct=50 evicted_objects=357";

  private final List<String> events = new ArrayList<>();
  private TestCluster cluster = TestCluster.stable(3);

  /** Makes one node report these values, and reconciles a minute later. */
  private void report(String values) {
    report(values, Duration.ofMinutes(1));
  }

  private void reportOnAll(String values) {
    cluster.podNames().forEach(pod -> set(pod, values));
    report(values);
  }

  private void set(String pod, String values) {
    for (String value : values.split(" ", -1)) {
      String[] pair = value.split("=", 2);
      cluster
          .pod(pod)
          .responses()
          .set(pair[0].contains("/") ? pair[0] : "namespace/test/" + pair[0], pair[1]);
    }
  }

  private void report(String values, Duration later) {
    set(POD, values);
    cluster.later(later).reconcile();
    cluster.lastResult().events().stream().map(ClusterEvent::reason).forEach(events::add);
  }

  private List<Reason> alarms() {
    return cluster.status().problems().stream()
        .filter(Problem::needsPerson)
        .map(Problem::reason)
        .toList();
  }

  private Problem problem(Reason reason) {
    return cluster.status().problem(reason).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "CONNECTIONS_NEAR_LIMIT, service/proto-fd-max=15000, statistics/client_connections, 12000, 80%",
    "CONNECTIONS_REFUSED, service/proto-fd-max=15000, statistics/client_connections, 15000, 100%",
    "QUERY_LIMIT, service/query-threads-limit=128, statistics/long_queries_active, 128, 128",
    "BATCH_TOO_LARGE, service/batch-max-requests=10, statistics/batch_index_error, 7, 7 batches",
    "BATCH_QUEUES_FULL, service/batch-max-buffers-per-queue=255 statistics/batch_index_queue=3:255, statistics/batch_index_error, 7, 255",
    "HOT_KEY, config/test/transaction-pending-limit=20, fail_key_busy, 500, 500",
    "RECORD_TOO_BIG, config/test/max-record-size=1048576, fail_record_too_big, 1, 1048576",
    "WRITES_DISABLED, config/test/reject-non-xdr-writes=true, fail_xdr_forbidden, 7, 7 writes",
    "UDFS_DISABLED, service/disable-udf-execution=true, client_udf_error, 7, 7 calls",
    "TTL_WRITES_REFUSED, config/test/nsup-period=0 objects=0, client_write_error, 100, 100 writes",
    "TTL_WRITES_DISABLED, config/test/nsup-period=0, client_write_error, 100, 100 writes",
    "OUT_OF_FREE_BLOCKS, storage-engine.stripe[0].free_wblocks=1, client_write_error, 1, 10%",
    "DEVICE_READ_ERRORS, " + FILE + ", storage-engine.file[0].read_errors, 7, 7 reads",
    "DEVICE_OVERLOAD, "
        + FILE
        + "storage-engine.file[0].write_q=8 config/test/storage-engine.max-write-cache=67108864, client_write_error, 7, 8 blocks"
  })
  void namesThePodAndTheFigure(
      Reason reason, String setup, String statistic, long value, String figure) {
    report(setup + " " + statistic + "=0");
    assertThat(cluster.status().problem(reason)).isEmpty();
    report(statistic + "=" + value);
    assertThat(problem(reason).message()).contains(POD, figure).doesNotContain("demo-0-0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "client_write_error=900",
        "fail_key_busy=1005",
        "fail_key_busy=0",
        "fail_key_busy=9000 statistics/cluster_key=ABC"
      })
  void applicationErrorsResetsAndClusterChangesAreNoFault(String values) {
    report("config/test/transaction-pending-limit=20 config/test/nsup-period=0 fail_key_busy=1000");
    report(values);
    assertThat(alarms()).doesNotContain(Reason.HOT_KEY, Reason.TTL_WRITES_REFUSED);
  }

  @ParameterizedTest
  @CsvSource({
    "client_write_timeout=10, true",
    "batch_sub_write_timeout=10, true",
    "client_udf_timeout=10, true",
    "client_write_timeout=9, false",
    "client_write_timeout=50 client_write_success=950, true",
    "client_write_timeout=50 client_write_success=951, false",
    "client_write_timeout=900 statistics/cluster_key=ABC, false"
  })
  void manyWriteTimeoutsInAStableClusterWarnForFiveMinutes(String values, boolean warns) {
    report("client_write_timeout=0 client_write_success=0");
    report(values);
    assertThat(alarms().contains(Reason.WRITES_TIME_OUT)).isEqualTo(warns);
    ClusterStatus before = cluster.status();
    report(values);
    assertThat(cluster.status()).usingRecursiveComparison().isEqualTo(before);
    report(values, Duration.ofMinutes(4));
    assertThat(alarms()).doesNotContain(Reason.WRITES_TIME_OUT);
  }

  @ParameterizedTest
  @CsvSource({
    "WRITES_TIME_OUT, client_write_timeout, false",
    "WRITES_TIME_OUT, client_write_timeout, true",
    "HOT_KEY, fail_key_busy, false",
    "TTL_WRITES_DISABLED, client_write_error, false",
    "BATCH_TOO_LARGE, statistics/batch_index_error, false"
  })
  void failuresCountOnlyOnceTheClusterHasSettled(
      Reason reason, String counter, boolean operatorRestarts) {
    report(counter + "=0");
    cluster.joined("ABC");
    set(POD, "config/test/transaction-pending-limit=20 config/test/nsup-period=0");
    report("service/batch-max-requests=10 " + counter + "=0");
    if (operatorRestarts) {
      cluster.forgetReadings();
      report(counter + "=0", Duration.ofSeconds(1));
    }

    report(counter + "=500", Duration.ofSeconds(2));
    assertThat(cluster.status().problem(reason)).isEmpty();
    // However late the next reading is, its rise includes the first seconds of the new cluster.
    report(counter + "=1000", Duration.ofMinutes(1));
    assertThat(cluster.status().problem(reason)).isEmpty();

    report(counter + "=1500", Duration.ofSeconds(8));
    assertThat(cluster.status().problem(reason)).isPresent();
  }

  @Test
  void batchThatAClientAbandonsIsNoAlarm() {
    report("service/batch-max-requests=5000 statistics/batch_index_error=0");
    report("statistics/batch_index_error=1");
    assertThat(problem(Reason.BATCH_TOO_LARGE).needsPerson()).isFalse();
  }

  @Test
  void connectionLimitOutlastsSilenceButNotTheServer() {
    report("service/proto-fd-max=15000 statistics/client_connections=15000");
    cluster.pod(POD).unreachable();
    cluster.later(Duration.ofMinutes(1)).reconcile();
    assertThat(alarms()).contains(Reason.CONNECTIONS_REFUSED);

    cluster.pod(POD).down("OOMKilled");
    cluster.later(Duration.ofMinutes(1)).reconcile();
    assertThat(alarms()).isNotEmpty().doesNotContain(Reason.CONNECTIONS_REFUSED);
  }

  @Test
  void evictionIsReportedOnceAndIsNoRecovery() {
    reportOnAll("data_used_pct=48 evicted_objects=0");
    reportOnAll(EVICTS);
    assertThat(problem(Reason.RECORDS_EVICTED).message()).contains(POD, "357", "evict-used-pct");
    cluster.forgetReadings();
    report(EVICTS);
    report("evicted_objects=400");
    assertThat(events)
        .containsOnlyOnce("CapacityLow", "RecordsEvicted")
        .doesNotContain("CapacityRecovered");
    report("evicted_objects=400", Duration.ofMinutes(8));
    assertThat(alarms()).isEmpty();
  }

  @Test
  void declaredCacheMayEvict() {
    cluster =
        TestCluster.stable(
            ClusterSpec.read(
                TestCluster.spec(3)
                    .document()
                    .overlaidBy(Doc.of("{lifecycle: {cacheNamespaces: [test]}}"))));
    report("evicted_objects=0");
    report(EVICTS);
    assertThat(alarms()).isEmpty();
  }

  @Test
  void movingFiguresCostAtMostTwoWritesAMinute() {
    report("evicted_objects=0");
    report(EVICTS);
    int writes = 0;
    for (int poll = 1; poll <= 30; poll++) {
      ClusterStatus before = cluster.status();
      report(
          "evicted_objects=" + 1000 * poll + " master_objects=" + 1000 * poll,
          Duration.ofSeconds(8));
      writes += cluster.status().equals(before) ? 0 : 1;
    }
    assertThat(writes).isBetween(1, 8);
  }

  @Test
  void countsTheFirstRecord() {
    report("master_objects=5000");
    cluster
        .podNames()
        .forEach(pod -> cluster.pod(pod).responses().set("namespace/test/master_objects", "0"));
    report("master_objects=0");
    report("master_objects=1");
    assertThat(cluster.status().namespaces().firstEntry().getValue().records()).isOne();
  }

  @Test
  void openBlocksThatTakeWritesAreOnlyAWarning() {
    report("client_write_error=5 data_total_bytes=1073741824");
    report("storage-engine.stripe[0].free_wblocks=1");
    assertThat(alarms()).containsExactly(Reason.LAST_BLOCKS_IN_USE);
    assertThat(cluster.status().trueCondition(ConditionType.READY)).isPresent();
  }

  @ParameterizedTest
  @CsvSource({
    "indexes-memory-budget=10485760 indexes_memory_used_pct=75, 115%, set indexes-memory-budget to",
    "data_used_pct=50, 77%, raise spec.size to 4",
    FILE + "data_used_pct=60, 60%, raise spec.size to"
  })
  void adviceFitsWhatIsFull(String values, String figure, String advice) {
    cluster.reconcile();
    reportOnAll(values);
    Problem problem = cluster.status().problem(Category.CAPACITY).orElseThrow();
    assertThat(problem.message()).contains(figure);
    assertThat(FullText.of(problem.advice())).contains(advice);
  }

  @Test
  void driftHasBothValuesAndLeavesTheClusterReady() {
    String spec =
        "{aerospikeConfig: {namespaces: [{name: test, replication-factor: 2, nsup-period: 2m, default-ttl: 30d, storage-engine: {type: memory, data-size: 1G}}]}}";
    cluster =
        TestCluster.stable(
            ClusterSpec.read(TestCluster.spec(3).document().overlaidBy(Doc.of(spec))));
    report("config/test/default-ttl=2592000 service/migrate-threads=1");
    assertThat(alarms()).isEmpty();
    report("config/test/default-ttl=60 service/migrate-threads=4");
    assertThat(problem(Reason.CONFIG_DRIFT).message())
        .contains(POD, "default-ttl 60", "2592000", "migrate-threads 4");
    assertThat(cluster.status().trueCondition(ConditionType.CONFIG_APPLIED)).isEmpty();
    assertThat(cluster.status().trueCondition(ConditionType.READY)).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"all, false", "off, false", "master, true"})
  void commitLevelOfTheStartScriptIsNoDrift(String level, boolean isDrift) {
    report("config/test/write-commit-level-override=" + level);

    assertThat(!alarms().isEmpty()).isEqualTo(isDrift);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "0, 1", "163, 3", "161, 8", "173, 0", "173, 8"})
  void temporaryMigrationSettingsAreNoDriftAndHideNone(int request, int threads) {
    report(
        "service/migrate-max-num-incoming=%d service/migrate-threads=%d config/test/migrate-sleep=0"
            .formatted(request, threads));
    assertThat(alarms()).isEmpty();
    report("config/test/default-ttl=60");
    assertThat(problem(Reason.CONFIG_DRIFT).message())
        .contains("default-ttl")
        .doesNotContain("migrate");
  }

  @ParameterizedTest
  @CsvSource({
    "B1, clock of demo-0-1 differs, node worker-2",
    "'F9,B1', clock of demo-0-1 differs, node worker-2",
    "null, 60 s, the Kubernetes nodes",
    "B, 60 s, the Kubernetes nodes",
    "?, 60 s, the Kubernetes nodes"
  })
  void clockSkewNamesOnlyTheOutlier(String outliers, String message, String action) {
    cluster.pod(POD).on("worker-2").responses().set("node", "B1");
    reportOnAll(
        "clock_skew_stop_writes=true statistics/cluster_clock_skew_ms=60000 statistics/cluster_clock_skew_outliers="
            + outliers);

    assertThat(problem(Reason.CLOCK_SKEW).message())
        .contains(message)
        .doesNotContain("demo-0-0", "demo-0-2");
    assertThat(FullText.of(problem(Reason.CLOCK_SKEW).advice())).endsWith(action);
    assertThat(cluster.status().trueCondition(ConditionType.STOP_WRITES).orElseThrow().reason())
        .isEqualTo("ClockSkew");
    assertThat(cluster.status().trueCondition(ConditionType.READY)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "0, keep migrate-threads 0 out of the spec",
    "2, put the running value into the spec"
  })
  void pauseOfMigrationsIsNeverAdvisedForTheSpec(int threads, String action) {
    report("service/migrate-max-num-incoming=4 service/migrate-threads=" + threads);
    assertThat(FullText.of(problem(Reason.CONFIG_DRIFT).advice())).contains(action);
  }

  @ParameterizedTest
  @CsvSource({"true, 1", "false, 0"})
  void migrationSettingIsDriftOnlyIfTheAgentIsKnownToBeIdle(boolean hasService, int differences) {
    ClusterSpec spec = TestCluster.spec(3);
    report("config/test/migrate-sleep=0");
    ObservedCluster observed = cluster.observed();
    SortedMap<String, InfoFields> sections =
        new TreeMap<>(observed.node(POD).known().orElseThrow().service().config().sections());
    if (!hasService) {
      sections.remove(RunningConfig.SERVICE);
    }

    assertThat(
            ServerConfig.of(spec, spec.racks().getFirst())
                .expected(observed.names(), spec)
                .differences(new RunningConfig(sections)))
        .hasSize(differences);
  }
}
