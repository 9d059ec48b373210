package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.api.Pod;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.manifest.SchedulingConstraints;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A change reaches the database pods only after its preflight. */
@SimulationTest
class PreflightTest {
  private static final Duration SETTLE_TIME = Duration.ofMinutes(12);
  private static final String NEW_IMAGE = "aerospike:ce-8.1.2.0";

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(5);
  private List<String> original = List.of();
  private int preflights;

  @BeforeEach
  void createCluster() {
    cluster
        .env()
        .kubernetes()
        .store()
        .listen(
            change -> {
              if (change.kind() == StoreChange.Kind.ADDED && change.after().isPreflightPod()) {
                preflights++;
              }
            });
    cluster.startOperator();
    apply();
    original = readyPods();
  }

  @AfterEach
  void leavesNoPreflightPod() {
    assertThat(cluster.env().kubernetes().store().list(Kinds.POD))
        .noneMatch(StoredObject::isPreflightPod);
  }

  @Test
  void firstRestartFollowsTheTestedChangeWithoutAPause() {
    // The calls of the reconciles in between take about a second, so a pause must be longer.
    Duration pollInterval = Duration.ofSeconds(3);
    cluster.env().operator().setPollInterval(pollInterval);
    cluster.stopOperator().startOperator().advance(Duration.ofMinutes(1));
    List<Instant> applied = new ArrayList<>();
    List<Instant> restarted = new ArrayList<>();
    cluster
        .env()
        .kubernetes()
        .store()
        .listen(
            change -> {
              if (change.by() != StoreWriter.OPERATOR) {
                return;
              }
              if (change.isOf(Kinds.STATEFUL_SET)) {
                applied.add(cluster.env().engine().now());
              } else if (change.isOf(Kinds.POD)
                  && change.after().terminating()
                  && !change.after().isPreflightPod()) {
                restarted.add(cluster.env().engine().now());
              }
            });
    cluster.spec().protoFdMax(20_000);
    apply();

    assertThat(Duration.between(applied.getFirst(), restarted.getFirst()))
        .isLessThan(pollInterval.dividedBy(2));
  }

  @Test
  void rejectedConfigurationReachesNoPodEvenOneThatIsRecreated() {
    cluster
        .env()
        .aerospike()
        .setHosts(
            _ ->
                new HostEnvironment() {
                  @Override
                  public boolean hasDirectory(String path) {
                    return false;
                  }
                });
    cluster.spec().protoFdMax(20_000);
    apply();

    assertThat(cluster.status().breaker().state()).isInstanceOf(BreakerOpenState.class);
    assertThat(cluster.status().breaker().message()).contains("Preflight failed", "CRITICAL");
    assertThat(readyPods()).isEqualTo(original);

    cluster.forceRetry();
    cluster.advance(SETTLE_TIME);
    assertThat(preflights).isEqualTo(2);
    assertThat(cluster.events("PermanentError")).hasSize(1);

    cluster.env().aerospike().setHosts(_ -> HostEnvironment.GOOD);
    cluster.deletePod("demo-0-0");
    cluster.advance(SETTLE_TIME);
    assertThat(cluster.env().user().pods())
        .hasSameSizeAs(original)
        .allSatisfy(
            pod ->
                assertThat(cluster.env().aerospike().conf(pod).orElseThrow())
                    .doesNotContain("20000"));
  }

  @Test
  @Tag("full")
  void decidesAboutASettingThatTheTableOfAPatchReleaseLacks() {
    cluster.spec().image("aerospike:ce-8.1.2.6");
    assertRolledOut();
    List<String> upgraded = readyPods();
    JsonObject unknown =
        JsonObject.of("aerospikeConfig", JsonObject.of("mod-lua", JsonObject.of("new-limit", "4")))
            .with("enableDynamicConfigUpdate", JsonValue.of(true));

    cluster.edit(spec -> spec.override(spec.build().overlaidBy(unknown)));
    cluster.advance(SETTLE_TIME);

    assertThat(cluster.status().lastReconcileError())
        .startsWith("spec.aerospikeConfig.mod-lua.new-limit is '4'")
        .contains("Preflight failed");
    assertThat(cluster.events("PermanentError")).hasSize(1);
    assertThat(readyPods()).isEqualTo(upgraded);
  }

  @Test
  @Tag("full")
  void continuesAfterTheOperatorCrashesDuringThePreflight() {
    cluster.edit(spec -> spec.image(NEW_IMAGE));
    cluster.withTimeout(SETTLE_TIME).await(() -> preflights > 0);
    cluster.crashOperator();
    cluster.advance(Duration.ofMinutes(1));
    cluster.startOperator();

    assertRolledOut();
    assertThat(preflights).isEqualTo(1);
    assertThat(cluster.events("PreflightSkipped")).isEmpty();
  }

  @Test
  @Tag("full")
  void asksForLessIfAQuotaHasNoRoom() {
    refusePreflightPods(
        "exceeded quota",
        pod -> SchedulingConstraints.read(pod.map("spec")).request("memory").signum() > 0);
    cluster.spec().image(NEW_IMAGE);

    assertRolledOut();

    assertThat(preflights).isEqualTo(1);
    assertThat(cluster.events("PreflightSkipped")).isEmpty();
    assertThat(cluster.events("ReconcileError")).isEmpty();
  }

  @Test
  @Tag("full")
  void waitsUntilAQuotaHasRoomForASmallPod() {
    AtomicBoolean isFull = new AtomicBoolean(true);
    refusePreflightPods("exceeded quota", _ -> isFull.get());
    cluster.spec().image(NEW_IMAGE);
    apply();

    assertWaitsForRoom();

    isFull.set(false);
    cluster.advance(Duration.ofMinutes(1));
    assertThat(preflights).isEqualTo(1);
    assertRolledOut();
  }

  @Test
  @Tag("full")
  void waitsBeyondItsDeadlineUntilThePodCanBeScheduled() {
    List<String> nodes = List.copyOf(cluster.env().kubernetes().schedulableNodes());
    nodes.forEach(node -> cluster.env().kubernetes().cordon(node, true));
    cluster.spec().image(NEW_IMAGE);
    apply();

    assertWaitsForRoom();

    nodes.forEach(node -> cluster.env().kubernetes().cordon(node, false));
    assertRolledOut();
    assertThat(preflights).isEqualTo(1);
  }

  @Test
  @Tag("full")
  void namesTheWayOutIfAPolicyRefusesThePod() {
    refusePreflightPods("admission webhook \"policy\" denied the request: no bare pods", _ -> true);
    cluster.spec().image(NEW_IMAGE);
    apply();

    assertThat(readyPods()).isEqualTo(original);
    assertThat(cluster.status().problems().toString())
        .contains("no bare pods", "set spec.lifecycle.preflight to false");

    cluster.spec().preflight(false);
    assertRolledOut();
  }

  @Test
  @Tag("full")
  void anExporterThatCrashesAtAScrapeReachesNoPod() {
    JsonObject labels =
        JsonObject.ofTexts(Map.of("name", "METRIC_LABELS", "value", "service='checkout'"));
    JsonObject monitoring =
        JsonObject.build().put("enabled", true).put("env", JsonArray.of(labels)).build();
    cluster.edit(spec -> spec.override(spec.build().with("monitoring", monitoring)));
    cluster.advance(Duration.ofMinutes(3));

    assertThat(readyPods()).isEqualTo(original);
    assertThat(cluster.status().lastReconcileError())
        .contains("Preflight failed", ObjectNames.EXPORTER_CONTAINER);
  }

  private void refusePreflightPods(String message, Predicate<JsonObject> refuses) {
    cluster
        .env()
        .kubernetes()
        .store()
        .admit(
            (_, key, pod) ->
                Optional.of(WriteResponse.Rejected.because(403, "Forbidden", message))
                    .filter(
                        _ ->
                            ObjectNames.isPreflightPod(new ObjectRef(ObjectKind.POD, key.name()))
                                && refuses.test(pod)));
  }

  private void assertWaitsForRoom() {
    assertThat(readyPods()).isEqualTo(original);
    assertThat(cluster.status().toString()).contains("no room for the pod that tests it");
    assertThat(cluster.events("PreflightSkipped")).isEmpty();
    assertThat(cluster.events("ReconcileError")).isEmpty();
  }

  private void assertRolledOut() {
    apply();
    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
    assertThat(readyPods()).hasSameSizeAs(original).doesNotContainAnyElementsOf(original);
  }

  private void apply() {
    cluster.edit(_ -> {});
    cluster.advance(SETTLE_TIME);
  }

  private List<String> readyPods() {
    return cluster.pods().stream().filter(Pod::ready).map(Pod::uid).toList();
  }
}
