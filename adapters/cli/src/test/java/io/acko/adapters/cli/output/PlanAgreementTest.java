package io.acko.adapters.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.operator.OperatorProcess;
import io.acko.adapters.simulation.operator.SimulatedLease;
import io.acko.adapters.simulation.scenario.ClientLoad;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.SpecBuilder;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.application.plan.ChangePreview;
import io.acko.application.plan.ChangeRisk;
import io.acko.application.plan.PlanVerdict;
import io.acko.application.plan.PlannedHold;
import io.acko.application.plan.RolloutForecast;
import io.acko.application.usecase.PlanCluster;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.capacity.Assessment;
import io.acko.domain.capacity.Limit;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Plans a change of a filled cluster, applies it, and compares the plan with what the operator
 * does.
 */
@Tag("full")
@SimulationTest
class PlanAgreementTest {
  private static final long DATA_SIZE = 1L << 30;
  private static final int RECORDS = 2000;
  private static final String IMAGE = "aerospike:ce-8.1.2.0";
  private static final Duration TIMEOUT = Duration.ofMinutes(20);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7);
  private final SimulationEnvironment env = cluster.env();
  private final SpecBuilder spec = cluster.spec();
  private final SimulatedClient client = cluster.client().client();

  @Test
  void restartThatFitsHasAFigureForEachStep() {
    createFilled(3, 30);
    spec.image(IMAGE);

    List<Assessment> steps = requireCompletion().forecast().steps().known().orElseThrow();

    assertThat(steps).hasSize(6);
    assertThat(steps.getFirst().forecast().peaks())
        .filteredOn(usage -> usage.limit() == Limit.USED)
        .singleElement()
        .satisfies(usage -> assertThat(usage.percent()).isBetween(45L, 48L));
  }

  @Test
  void verdictOfARestartSaysThatSchedulingIsNotChecked() {
    createFilled(3, 30);
    assertThat(printed(plan())).contains("would proceed").doesNotContain("quotas");

    spec.image(IMAGE);

    assertThat(printed(plan()))
        .containsSubsequence("would proceed", "scheduling and quotas were not checked");
  }

  @Test
  void restartWithoutRoomHoldsMigrations() {
    createFilled(3, 55);
    spec.image(IMAGE);
    ChangePreview preview = plan();
    PlanDocument document = new PlanDocument();
    document.add(preview);
    JsonObject json = document.toJson().list("clusters").maps().getFirst();

    assertThat(printed(preview).replaceAll("\\s+", " "))
        .containsSubsequence(
            "verdict: would proceed;",
            "one running copy, only in memory",
            "would not fit, so it is not made")
        .contains("not made) namespace test would use 60% of its storage")
        .doesNotContain("! namespace test would", "maxMigrationHold", "writes stop");
    assertThat(json.objects("forecast").flatMap(step -> step.objects("limits")))
        .noneMatch(limit -> limit.isTrue("reached"));
    assertThat(json.get("stopsWrites")).contains(JsonValue.of(false));
    assertThat(json.objects("holds"))
        .hasSize(3)
        .allMatch(hold -> hold.get("deadlineSeconds").isEmpty());
    assertThat(json.objects("forecast"))
        .extracting(step -> step.isTrue("held"))
        .startsWith(true, false);
    requireCompletion();
  }

  @Test
  void holdWithADeadlineWarnsThatWritesStop() {
    createFilled(3, 55);
    spec.image(IMAGE).maxMigrationHold(Duration.ofMinutes(5));
    ChangePreview preview = plan();
    PlanDocument document = new PlanDocument();
    document.add(preview);

    assertThat(printed(preview).replaceAll("\\s+", " "))
        .containsSubsequence(
            "verdict:", "away for more than 5m", "not back after 5m", "and writes stop");
    assertThat(document.toJson().objects("clusters").flatMap(one -> one.objects("holds")))
        .extracting(hold -> hold.get("deadlineSeconds"))
        .containsOnly(Optional.of(JsonValue.of(300)));
  }

  @Test
  void verdictNamesALimitThatIsReachedWithoutTheChangeToo() {
    createFilled(2, 69);
    spec.image(IMAGE);

    assertThat(printed(plan()))
        .contains("verdict: would proceed, although the forecast reaches stop-writes-used-pct");
  }

  @Test
  void restartThatOnlyJustFitsHoldsMigrationsToo() {
    createFilled(3, 45);
    spec.image(IMAGE);

    RolloutForecast forecast = requireCompletion().forecast();

    assertThat(forecast.steps().known().orElseThrow()).noneMatch(Assessment::isHeld);
    assertThat(forecast.holds()).hasSize(3);
  }

  @Test
  void refillUnderAHoldLeavesOneCopy() {
    spec.pvcs(true).refill(true);
    createFilled(3, 55, JsonObject.build().put("filesize", DATA_SIZE).build());
    spec.image(IMAGE);

    assertThat(plan().forecast().holds())
        .first()
        .isEqualTo(
            new PlannedHold(
                "demo-0-2",
                Optional.empty(),
                List.of(
                    new PlannedHold.Namespace(
                        "test", 1, /* onlyInMemory= */ false, /* refilled= */ true))));
    assertThat(requireCompletion().risks()).isEmpty();
  }

  @Test
  void restartWithoutRoomWaitsIfHoldsAreForbidden() {
    createFilled(3, 50);
    spec.image(IMAGE);
    forbidHolds();

    assertThat(printed(plan()))
        .contains("while demo-0-2 is away")
        .doesNotContain("while demo-0-0 is away");
    requireWait(Reason.INSUFFICIENT_CAPACITY, "demo-0-2");
  }

  @Test
  void newPodsComeBeforeRestarts() {
    createFilled(3, 50);
    spec.image(IMAGE).size(4);
    requireCompletion();
  }

  @Test
  void limitIsRaisedBeforeRestarts() {
    createFilled(3, 50);
    spec.image(IMAGE)
        .storageEngine(engine(DATA_SIZE).with("stop-writes-used-pct", JsonValue.of(85)));
    requireCompletion();
  }

  @Test
  void onlyTheSecondRemovalWaits() {
    createFilled(4, 38);
    spec.size(2);
    ChangePreview preview = plan();

    PlanDocument document = new PlanDocument();
    document.add(preview);

    assertThat(printed(preview))
        .startsWith("verdict: WOULD WAIT")
        .containsSubsequence(
            "without demo-0-3", "stop-writes-used-pct is 70", "without demo-0-2", "!");
    assertThat(document.toJson().objects("clusters").flatMap(one -> one.objects("forecast")))
        .extracting(step -> step.objects("limits").anyMatch(limit -> limit.isTrue("reached")))
        .containsExactly(false, true);
    requireWait(Reason.INSUFFICIENT_CAPACITY, "demo-0-2");
  }

  @Test
  void restartsMakeRoomForRemovals() {
    createFilled(4, 38);
    spec.size(2).storageEngine(engine(2 * DATA_SIZE));
    requireCompletion();
  }

  @Test
  void thirdReplicaWithoutRoomWaits() {
    createFilled(3, 50);
    spec.replicationFactor(3);
    requireWait(Reason.INSUFFICIENT_CAPACITY, "");
  }

  @Test
  void lowerEvictionThresholdWaitsAndLosesDataOnlyWithConsent() {
    spec.override(evictingAt(60));
    createFilled(3, 30);
    // The final audit would take an expired record for a lost one.
    SimulatedClient unaudited = new ClientLoad(env, "test", 1, TIMEOUT, "expired").client();
    unaudited.write("expired", "value", env.engine().now().toEpochMilli(), Duration.ofSeconds(1));
    client.write("expiring", "value", env.engine().now().toEpochMilli(), Duration.ofDays(1));
    cluster.advance(Duration.ofMinutes(2));
    spec.override(evictingAt(6));

    assertThat(plan().verdict()).isEqualTo(PlanVerdict.WOULD_WAIT);
    assertThat(plan().withConsentFor(List.of("test")).verdict())
        .isEqualTo(PlanVerdict.COULD_LOSE_DATA);
    assertThat(printed(plan())).containsOnlyOnce("The spec is not applied");
    requireWait(Reason.SPEC_WOULD_LOSE_DATA, "");
  }

  @Test
  void limitThatIsRaisedTooLittleWaits() {
    createFilled(2, 76);
    spec.storageEngine(engine(DATA_SIZE).with("stop-writes-used-pct", JsonValue.of(72)));
    requireWait(Reason.STOP_WRITES, "demo-0-1");
  }

  @Test
  void restartOfFullNodeGivesUpService() {
    createFilled(3, 74);
    spec.storageEngine(engine(4 * DATA_SIZE));
    forbidHolds();

    assertThat(printed(plan()))
        .contains("verdict: WOULD STOP WRITES")
        .doesNotContain("would proceed");
    assertThat(requireCompletion().risks())
        .extracting(ChangeRisk::type)
        .containsExactly(ChangeRisk.Type.DOWNTIME);
  }

  @Test
  void restartOfOnlyReplicaWaits() {
    spec.replicationFactor(1);
    createFilled(2, 10);
    spec.image(IMAGE);
    requireWait(Reason.LAST_REPLICA, "demo-0-1");
  }

  @Test
  void canaryWaits() {
    createFilled(2, 10);
    spec.override(
        spec.image(IMAGE).build().with("lifecycle", JsonObject.of("canary", JsonValue.of(true))));
    requireWait(Reason.AWAITING_CANARY_APPROVAL, "demo-0-0");
  }

  @ParameterizedTest
  @CsvSource({
    "3, 0.1, 2, 2, the cluster has no more pods than replicas",
    "3, 0.1, 3, 3, the cluster has no more pods than replicas",
    "4, 0.4, 3, 2, the other pods have no room",
    "4, 0.4, 4, 3, the other pods have no room"
  })
  void changeThatEndsEmptyStartsIsARiskForDeletes(
      int size, double fill, int newSize, int newFactor, String cause) {
    createStored(size, fill);
    spec.size(newSize).replicationFactor(newFactor);

    assertThat(requireCompletion().risks())
        .singleElement()
        .matches(risk -> risk.type() == ChangeRisk.Type.DELETED_RECORDS)
        .satisfies(risk -> assertThat(risk.what()).contains(cause));
    assertThat(deletesThatACrashReturns()).isPositive();
  }

  @Test
  void scaleDownThatLeavesRoomIsNoRiskForDeletes() {
    createStored(4, 0.2);
    spec.size(3);

    assertThat(requireCompletion().risks()).isEmpty();
    assertThat(printed(plan()))
        .contains("if a pod crashed now, deleted records would stay deleted");
    assertThat(deletesThatACrashReturns()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"2, 0.1", "3, 0.55"})
  void riskForDeletesThatAChangeDoesNotCauseIsLeftOut(int size, double fill) {
    createStored(size, fill);
    spec.protoFdMax(20_000);

    assertThat(plan().risks()).isEmpty();
  }

  @Test
  void editOfAHibernatedClusterCanBeARiskForDeletes() {
    createStored(3, 0.1);
    cluster.edit(edited -> edited.hibernated(true)).awaitPhase(ClusterPhase.HIBERNATED);
    spec.hibernated(false);
    assertThat(plan().risks()).isEmpty();

    spec.keep(true);

    assertThat(plan().risks()).singleElement().asString().contains("onPlannedRestart is Keep");
  }

  private void createStored(int size, double fill) {
    spec.size(size).pvcs(true).dynamicConfig(true);
    cluster.withTimeout(TIMEOUT);
    cluster.create().awaitReady().writeRecords(RECORDS).fill(fill).advance(Duration.ofMinutes(2));
  }

  private long deletesThatACrashReturns() {
    cluster.advance(Duration.ofMinutes(2)).deleteRecords(50).advance(Duration.ofMinutes(1));
    cluster.crashPod("demo-0-0").advance(Duration.ofMinutes(5));
    return cluster.deletes().returned();
  }

  private void forbidHolds() {
    spec.override(spec.build().with("lifecycle", JsonObject.of("maxMigrationHold", "0s")));
  }

  private void createFilled(int size, int percentFull) {
    createFilled(size, percentFull, engine(DATA_SIZE));
  }

  private void createFilled(int size, int percentFull, JsonObject engine) {
    spec.size(size).storageEngine(engine);
    cluster.withTimeout(TIMEOUT);
    cluster.create().awaitPhase(ClusterPhase.COMPLETED);

    for (int key = 0; key < RECORDS; key++) {
      client.write("key-" + key, "value", env.engine().now().toEpochMilli());
    }
    env.aerospike()
        .mesh()
        .setRecordBytes(DATA_SIZE * size * percentFull / 100 / RECORDS / spec.replicationFactor());
    cluster.advance(Duration.ofMinutes(2));
  }

  private ChangePreview requireCompletion() {
    ChangePreview preview = plan();
    cluster.edit(_ -> {});
    AtomicBoolean held = new AtomicBoolean();
    cluster.await(
        () -> {
          held.compareAndSet(false, cluster.status().problem(Reason.MIGRATIONS_HELD).isPresent());
          return cluster.phase() == ClusterPhase.COMPLETED
              && cluster.status().observedGeneration()
                  == env.user().cluster().orElseThrow().generation();
        });
    assertThat(preview.forecast().waits()).isEmpty();
    assertThat(preview.verdict()).isEqualTo(PlanVerdict.WOULD_PROCEED);
    assertThat(!preview.forecast().holds().isEmpty()).as("planned a hold").isEqualTo(held.get());
    return preview;
  }

  private void requireWait(Reason reason, String pod) {
    ChangePreview preview = plan();
    cluster.edit(_ -> {});
    cluster.await(() -> cluster.status().problem(reason).isPresent());
    Problem reported = cluster.status().problem(reason).orElseThrow();
    assertThat(reported.subject()).isEqualTo(pod);
    assertThat(preview.forecast().waits()).first().matches(reported::isSameAs);
    assertThat(preview.verdict()).isIn(PlanVerdict.WOULD_WAIT, PlanVerdict.COULD_LOSE_DATA);
  }

  private String printed(ChangePreview preview) {
    StringWriter text = new StringWriter();
    PlanPrinter.live(preview, env.engine().now()).print(new TextWriter(new PrintWriter(text), 100));
    return text.toString();
  }

  private ChangePreview plan() {
    OperatorProcess ports =
        new OperatorProcess(
            env.engine(), env.kubernetes(), env.aerospike(), new SimulatedLease(), _ -> {});
    cluster.advance(Duration.ofSeconds(1));
    return new PlanCluster(
            new ReconcilePlanner("tested", CircuitBreakerConfig.DEFAULT),
            ports.observer(),
            ports.templates(),
            ports.infoReader(),
            ports.commander(),
            ports.time())
        .plan(SimulationEnvironment.CLUSTER, ClusterSpec.read(spec.build()))
        .known()
        .orElseThrow();
  }

  private static JsonObject evictingAt(int percent) {
    JsonObject whole =
        new SpecBuilder()
            .size(3)
            .storageEngine(engine(DATA_SIZE).with("evict-used-pct", JsonValue.of(percent)))
            .build();
    JsonObject config = whole.map("aerospikeConfig");
    JsonObject namespace =
        config.list("namespaces").maps().getFirst().with("nsup-period", JsonValue.of(60));
    return whole.with("aerospikeConfig", config.with("namespaces", JsonArray.of(namespace)));
  }

  private static JsonObject engine(long bytes) {
    return JsonObject.build().put("data-size", bytes).build();
  }
}
