package io.acko.adapters.observability.metrics;

import static io.acko.adapters.observability.metrics.Promtool.FIRING;
import static io.acko.adapters.observability.metrics.Promtool.ever;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.Problem.Severity;
import io.acko.domain.status.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Evaluates the operator's alerts with promtool. */
@Tag("full")
class OperatorAlertsTest {
  static final JsonObject RULES = rules();
  private static final String DEMO = "\\{name=\"demo\",namespace=\"data\"";
  private static final Duration LONG = Duration.ofMinutes(150);

  /** When the problem in a scenario starts and ends. */
  private static final Duration BEGIN = Duration.ofMinutes(20);

  private static final Duration END = Duration.ofMinutes(120);

  /** For each alert, a scenario that fires it between {@link #BEGIN} and {@link #END}. */
  private static final Map<String, UnaryOperator<ScrapeRecording>> SCENARIOS =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("AerospikeOperatorDown", r -> r.up(during(0, 1))),
              Map.entry("AerospikeOperatorNoLeader", r -> r.with("acko_leader", during(0, 1))),
              Map.entry(
                  "AerospikeOperatorPodRestarts",
                  r ->
                      r.with(
                          "process_start_time_seconds",
                          at -> inside(at) ? at.toMinutes() / 10 * 600.0 : 1)),
              Map.entry(
                  "AerospikeOperatorHighMemory",
                  r ->
                      r.with(
                              "jvm_memory_pool_collection_used_bytes\\{pool=\"[^\"]*(Tenured|Old)",
                              during(95, 20))
                          .with(
                              "jvm_memory_pool_collection_max_bytes\\{pool=\"[^\"]*(Tenured|Old)",
                              100)),
              Map.entry(
                  "AerospikeOperatorQueueStalled",
                  r -> r.with("acko_queue_overdue_seconds", during(90, 0))),
              Map.entry(
                  "AerospikeOperatorSlowReconcile",
                  r ->
                      r.with(
                              "controller_runtime_reconcile_time_seconds_bucket\\{.*le=\"(51.2|\\+Inf)\"",
                              OperatorAlertsTest::growing)
                          .with(
                              "controller_runtime_reconcile_time_seconds_bucket\\{.*le=\"[^5+]",
                              0)),
              Map.entry(
                  "AerospikeOperatorReconcileErrors",
                  r -> r.with("acko_reconcile_errors_total", OperatorAlertsTest::growing)),
              Map.entry(
                  "AerospikeOperatorWatchStale",
                  r -> r.with("acko_watch_age_seconds\\{kind=\"Pod\"}", during(1000, 360))),
              Map.entry(
                  "AerospikeOperatorForbidden",
                  r ->
                      r.with("acko_api_requests_total\\{code=\"403\"", at -> growing(at) / 100)
                          .with("acko_api_requests_total\\{code=\"200\"", Duration::toSeconds)),
              Map.entry(
                  "AerospikeOperatorApiErrors",
                  r ->
                      r.with("acko_api_requests_total\\{code=\"500\"", OperatorAlertsTest::growing)
                          .with("acko_api_requests_total\\{code=\"200\"", Duration::toSeconds)),
              Map.entry(
                  "AerospikeOperatorWebhookCertificateExpiring",
                  r ->
                      r.with(
                          "acko_webhook_certificate_expiry_timestamp_seconds",
                          during(in(Duration.ofDays(29)), in(Duration.ofDays(200))))),
              Map.entry(
                  "AerospikeCircuitBreakerOpen",
                  r ->
                      r.with(
                          "acko_circuit_breaker_state" + DEMO,
                          at -> inside(at) ? openWithTrials(at) : 0)),
              Map.entry(
                  "AerospikeReconcileOverdue",
                  r ->
                      r.with(
                          "acko_next_reconcile_timestamp_seconds" + DEMO,
                          at -> in(inside(at) ? BEGIN : at.plusSeconds(60)))),
              Map.entry(
                  "AerospikeClusterPodsMissing",
                  r ->
                      r.with("acko_cluster_ready_pods" + DEMO, during(2, 3))
                          .with("acko_cluster_phase" + DEMO, during(11, 2))),
              Map.entry(
                  "AerospikeClusterSplit",
                  r -> r.withProblem(Reason.MEMBER_SPLIT, during(1, Double.NaN))),
              Map.entry(
                  "AerospikeMigrationsStuck",
                  r -> r.with("acko_cluster_migrating_partitions" + DEMO, during(7, 0))),
              Map.entry(
                  "AerospikeClusterFailed",
                  r -> r.withProblem(Reason.DATA_USED_PCT, during(1, Double.NaN))),
              Map.entry(
                  "AerospikeClusterDegraded",
                  r -> r.withProblem(Reason.DISRUPTION_OVERDUE, during(1, Double.NaN))),
              Map.entry(
                  "AerospikeMigrationsHeldTooLong",
                  r -> r.withProblem(Reason.MIGRATIONS_HELD_TOO_LONG, during(1, Double.NaN))),
              Map.entry(
                  "AerospikeDeletedRecordsMayHaveReturned",
                  r ->
                      r.withProblem(
                          Reason.DELETED_RECORDS_MAY_HAVE_RETURNED, during(1, Double.NaN))),
              Map.entry(
                  "AerospikeNoRoomForNodeLoss",
                  r -> r.withProblem(Reason.NO_ROOM_FOR_NODE_LOSS, during(1, Double.NaN))),
              Map.entry(
                  "AerospikeDataAtRisk",
                  r -> r.withProblem(Reason.NODES_LOST, during(1, Double.NaN))),
              Map.entry(
                  "AerospikeBackupTooOld",
                  r ->
                      r.with(
                          "acko_backup_schedule_deadline_timestamp_seconds" + DEMO,
                          during(in(BEGIN), in(Duration.ofDays(1))))),
              Map.entry(
                  "AerospikeBackupScheduleNotReady",
                  r -> r.with("acko_backup_schedule_ready" + DEMO, during(0, 1))),
              Map.entry(
                  "AerospikeClusterPausedLong",
                  r ->
                      r.with(
                          "acko_cluster_paused_timestamp_seconds" + DEMO,
                          during(in(Duration.ofHours(-25)), 0))),
              Map.entry(
                  "AerospikeClusterDeletionStuck",
                  r -> r.with("acko_cluster_phase" + DEMO, during(10, 2)))));

  /** Faults that also meet the condition of a second alert, by the one alert that must fire. */
  private static final Map<String, UnaryOperator<ScrapeRecording>> OVERLAPPING =
      new TreeMap<>(
          Map.of(
              "AerospikeCircuitBreakerOpen",
              r ->
                  r.with("acko_circuit_breaker_state" + DEMO, 2)
                      .with("acko_reconcile_errors_total", OperatorAlertsTest::growing)
                      .withProblem(Reason.CONSECUTIVE_FAILURES, _ -> 1),
              "AerospikeOperatorQueueStalled",
              r ->
                  r.with("acko_queue_overdue_seconds", Duration::toSeconds)
                      .with("acko_next_reconcile_timestamp_seconds", in(Duration.ZERO)),
              "AerospikeClusterFailed",
              r -> r.withProblem(Reason.RECORDS_UNAVAILABLE, _ -> 1),
              "AerospikeClusterDegraded",
              r ->
                  r.with("acko_cluster_phase" + DEMO, 10)
                      .withProblem(Reason.DELETION_PROTECTED, _ -> 1)));

  /** Normal situations that must not fire any alert. */
  private static final Map<String, UnaryOperator<ScrapeRecording>> HARMLESS =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("an idle cluster", r -> r),
              Map.entry("renamed labels", ScrapeRecording::renamingLabels),
              Map.entry(
                  "an operator that is replaced within a minute", r -> r.up(at -> brief(at, 1, 0))),
              Map.entry(
                  "an hour of migrations",
                  r ->
                      r.with(
                          "acko_cluster_migrating_partitions" + DEMO,
                          at -> inside(at) ? END.minus(at).toSeconds() : 0)),
              Map.entry(
                  "a rolling restart of five minutes per pod",
                  r ->
                      r.with(
                          "acko_cluster_ready_pods" + DEMO,
                          at -> inside(at) && at.toMinutes() % 6 < 5 ? 2 : 3)),
              Map.entry(
                  "a pause of two hours with a pod down",
                  r ->
                      r.with("acko_cluster_paused_timestamp_seconds" + DEMO, in(Duration.ZERO))
                          .with("acko_cluster_phase" + DEMO, 9)
                          .with("acko_cluster_ready_pods" + DEMO, 2)),
              Map.entry(
                  "records that are unavailable with the user's consent",
                  r -> r.withProblem(Reason.RECORDS_UNAVAILABLE, Severity.INFO, _ -> 1)),
              Map.entry(
                  "migrations that stall for the first twenty minutes of a new leader",
                  r ->
                      r.with(
                          "acko_cluster_migrating_partitions" + DEMO,
                          at -> at.compareTo(BEGIN) < 0 ? 7 : 0)),
              Map.entry(
                  "two failed reconciles, eight minutes apart",
                  r ->
                      r.with(
                          "acko_reconcile_errors_total",
                          at -> (double) Math.min(at.toMinutes() / 8, 2))),
              Map.entry(
                  "a watch without events",
                  r -> r.with("acko_watch_age_seconds", at -> at.toSeconds() % 390)),
              Map.entry(
                  "a trial of an open breaker that succeeds",
                  r -> r.with("acko_circuit_breaker_state" + DEMO, at -> brief(at, 0, 1)))));

  @TempDir private Path directory;

  static Stream<String> alerts() {
    return Promtool.rulesIn(RULES).map(rule -> rule.text("alert").orElseThrow());
  }

  static Stream<String> overlapping() {
    return OVERLAPPING.keySet().stream();
  }

  static Stream<String> harmless() {
    return HARMLESS.keySet().stream();
  }

  @ParameterizedTest
  @MethodSource("alerts")
  void firesDuringTheProblemAndResolvesAfterIt(String alert)
      throws IOException, InterruptedException {
    assertThat(SCENARIOS).as("every alert has a scenario").containsKey(alert);
    ScrapeRecording recording = SCENARIOS.get(alert).apply(new ScrapeRecording());
    Promtool test =
        after(LONG)
            .expectOnly(alert, 1)
            .expectEmpty(FIRING)
            .expectValidAnnotations(alert)
            .expectEmpty(
                ever("ALERTS{alertname='Annotations', name='demo', description!~'.*data/demo.*'}"));

    test.verify(recording);
    test.verify(recording.renamingLabels());
  }

  @Test
  void rulesAreValidAndHaveASeverityAndASummary() throws IOException, InterruptedException {
    after(Duration.ZERO).checkRules();
    assertThat(Promtool.rulesIn(RULES))
        .allSatisfy(
            rule -> {
              assertThat(rule.text("labels", "severity")).get().isIn("critical", "warning", "info");
              assertThat(rule.text("annotations", "summary")).isPresent();
            });
  }

  @ParameterizedTest
  @MethodSource("harmless")
  @Tag("B156")
  @Tag("F142")
  @Tag("F149")
  void normalOperationFiresNoAlert(String what) throws IOException, InterruptedException {
    after(LONG).expectNoAlert().verify(HARMLESS.get(what).apply(new ScrapeRecording()));
  }

  @Test
  void splitIntoEqualHalvesFiresOnlyTheSplitAlert() throws IOException, InterruptedException {
    TestCluster cluster = TestCluster.stable(4);
    ScrapeRecording split =
        ScrapeRecording.ofOperator(
            cluster,
            at -> {
              if (at.equals(BEGIN)) {
                cluster.reporting("statistics/cluster_size", "2");
                cluster.pod("demo-0-0").responses().set("statistics/cluster_key", "B0");
                cluster.pod("demo-0-1").responses().set("statistics/cluster_key", "B0");
              }
            });

    after(BEGIN.plusMinutes(25)).expectOnly("AerospikeClusterSplit", 1).verify(split);
  }

  @Test
  void rejectedSizeFiresOnlyTheBreakerAlert() throws IOException, InterruptedException {
    TestCluster cluster = TestCluster.stable(3);
    ScrapeRecording rejected =
        ScrapeRecording.ofOperator(
            cluster,
            at -> {
              if (at.equals(BEGIN)) {
                cluster.withUnappliedSpec(TestCluster.spec(9));
              }
            });

    after(BEGIN.plusMinutes(25)).expectOnly("AerospikeCircuitBreakerOpen", 1).verify(rejected);
  }

  @ParameterizedTest
  @MethodSource("overlapping")
  void oneFaultFiresOneAlert(String alert) throws IOException, InterruptedException {
    after(END).expectOnly(alert, 1).verify(OVERLAPPING.get(alert).apply(new ScrapeRecording()));
  }

  @Test
  void standbyReplicaFiresOnlyWithoutALeader() throws IOException, InterruptedException {
    ScrapeRecording standby =
        ScrapeRecording.of("job=acko instance=10.0.0.8:8080", "acko_build_info 1\nacko_leader 0\n");

    after(BEGIN).expectNoAlert().verify(new ScrapeRecording(), standby);
    after(BEGIN).expectOnly("AerospikeOperatorNoLeader", 1).expectData(FIRING).verify(standby);
  }

  @Test
  void everyScenarioHasAnAlert() {
    assertThat(SCENARIOS.keySet()).containsExactlyInAnyOrderElementsOf(alerts().toList());
  }

  @Test
  void alertsResolveWhenTheClusterIsDeleted() throws IOException, InterruptedException {
    ScrapeRecording gone =
        new ScrapeRecording()
            .with("acko_\\w+" + DEMO, at -> at.compareTo(BEGIN) < 0 ? 2 : Double.NaN)
            .with("acko_cluster_phase" + DEMO, at -> at.compareTo(BEGIN) < 0 ? 10 : Double.NaN);

    after(LONG).expectData(ever(FIRING)).expectEmpty(FIRING).verify(gone);
  }

  @Test
  void oneDayCertificateFiresOnlyInItsLastHours() throws IOException, InterruptedException {
    after(LONG).expectNoAlert().verify(oneDayCertificateExpiringIn(Duration.ofHours(8)));
    after(LONG)
        .expectOnly("AerospikeOperatorWebhookCertificateExpiring", 1)
        .expectData(FIRING)
        .verify(oneDayCertificateExpiringIn(Duration.ofHours(3)));
  }

  private Promtool after(Duration time) {
    return new Promtool(directory, RULES, time);
  }

  private static JsonObject rules() {
    try {
      String text = MonitoringAssets.alerts("acko", "acko-system");
      return YamlCodec.read("alerts.yaml", text).getFirst().object().map("spec");
    } catch (InvalidYamlException e) {
      throw new AssertionError(e);
    }
  }

  private static ScrapeRecording oneDayCertificateExpiringIn(Duration left) {
    return new ScrapeRecording()
        .with("acko_webhook_certificate_lifetime_seconds", 86_400)
        .with("acko_webhook_certificate_expiry_timestamp_seconds", in(left));
  }

  private static boolean inside(Duration at) {
    return at.compareTo(BEGIN) >= 0 && at.compareTo(END) < 0;
  }

  private static ToDoubleFunction<Duration> during(double inside, double outside) {
    return at -> inside(at) ? inside : outside;
  }

  /** The state of an open breaker whose trials, such as preflights, last two of five minutes. */
  private static double openWithTrials(Duration at) {
    return at.toMinutes() % 5 < 2 ? 1 : 2;
  }

  /** A different value for a single scrape. */
  private static double brief(Duration at, double usual, double once) {
    return at.equals(BEGIN) ? once : usual;
  }

  /** A counter that increases while the problem lasts. */
  private static double growing(Duration at) {
    if (at.compareTo(BEGIN) < 0) {
      return 1;
    }
    return 1.0 + (inside(at) ? at : END).minus(BEGIN).toSeconds();
  }

  private static double in(Duration time) {
    return (double) Clusters.NOON.plus(time).getEpochSecond();
  }
}
