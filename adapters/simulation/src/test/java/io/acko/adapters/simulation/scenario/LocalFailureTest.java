package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An object that cannot be written holds up only what depends on it. */
@SimulationTest
class LocalFailureTest {
  private static final String SERVICE = ObjectKind.SERVICE.kind();
  private static final String METRICS = "demo-metrics";
  private static final JsonObject ANNOTATED =
      JsonObject.of("metadata", JsonObject.of("annotations", JsonObject.of("a", "b")));
  private static final JsonObject ENABLED = JsonObject.build().put("enabled", true).build();

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7);
  private final SimulationEnvironment env = cluster.env();
  private final List<Instant> attempts = new ArrayList<>();
  private boolean failing = true;

  @BeforeEach
  void createCluster() {
    cluster.spec().size(3);
    cluster.withTimeout(Duration.ofMinutes(20)).start();
    cluster.advance(Duration.ofMinutes(1));
  }

  @Test
  @Tag("full")
  void racksAreReplacedAndPodsRestartedWhileAServiceKeepsFailing() {
    List<String> old = cluster.podUids();
    fail(SERVICE, "demo", ApiFault.webhookDown());
    cluster.spec().size(4).racks(2).breaker(JsonObject.build().put("failureThreshold", 2).build());
    apply("headlessService", ANNOTATED);

    cluster.await(() -> isReplaced(old, 4));
    assertThat(cluster.status().failedReconcileCount()).isGreaterThan(2).isEqualTo(attempts.size());
    assertThat(cluster.status().phaseReason()).contains("failed calling webhook");

    cluster.await(() -> cluster.status().breaker().state() instanceof BreakerOpenState);
  }

  @Test
  @Tag("full")
  void aRollingRestartIsNotStarvedByFrequentRetries() {
    List<String> old = cluster.podUids();
    fail(SERVICE, "demo", ApiFault.serverError());
    cluster.spec().protoFdMax(20_000).breaker(JsonObject.build().put("maxBackoff", "30s").build());
    apply("headlessService", ANNOTATED);

    cluster.await(() -> isReplaced(old, 3));
    assertThat(attempts).hasSizeGreaterThan(7);
  }

  @Test
  @Tag("full")
  void aFailingConfigMapHoldsUpTheStatefulSetAndTheRestart() {
    List<String> old = cluster.podUids();
    fail(ObjectKind.CONFIG_MAP.kind(), "demo-0-config", ApiFault.serverError());
    cluster.edit(spec -> spec.size(4).protoFdMax(20_000));

    cluster.await(() -> cluster.status().breaker().state() instanceof BreakerOpenState);
    assertThat(attempts).hasSize(10);
    assertThat(cluster.podUids()).isEqualTo(old);
  }

  @Test
  @Tag("full")
  void aFailingPdbHoldsUpTheRestartButNotAScaleUp() {
    List<String> old = cluster.podUids();
    fail(ObjectKind.POD_DISRUPTION_BUDGET.kind(), "demo-pdb", ApiFault.serverError());
    cluster.edit(spec -> spec.protoFdMax(20_000));
    cluster.await(() -> attempts.size() > 2);
    cluster.edit(spec -> spec.size(4));

    cluster.await(() -> cluster.status().size() == 4);
    cluster.advance(Duration.ofMinutes(5));
    assertThat(cluster.podUids()).containsAll(old);
  }

  @Test
  @Tag("full")
  void retryAfterIsHonoredAndNeverCounted() {
    List<String> old = cluster.podUids();
    Duration retryAfter = Duration.ofSeconds(20);
    fail(SERVICE, "demo", ApiFault.throttled(retryAfter));
    cluster.spec().protoFdMax(20_000);
    apply("headlessService", ANNOTATED);

    cluster.await(
        () ->
            !cluster.status().breaker().isClean() || (attempts.size() > 15 && isReplaced(old, 3)));
    assertThat(cluster.status().breaker().isClean()).isTrue();
    assertThat(cluster.status().phaseReason()).contains("Service/demo", "429");
    for (int i = 1; i < attempts.size(); i++) {
      assertThat(attempts.get(i)).isAfterOrEqualTo(attempts.get(i - 1).plus(retryAfter));
    }
    failing = false;
    cluster.awaitPhase(ClusterPhase.COMPLETED);
  }

  @Test
  @Tag("full")
  void aForeignMetricsServiceDegradesOnlyMonitoring() {
    ObjectKey key = ObjectKey.of("default", new ObjectRef(ObjectKind.SERVICE, METRICS));
    JsonObject metadata =
        JsonObject.build().put("name", METRICS).put("namespace", "default").build();
    env.kubernetes().store().create(StoreWriter.USER, key, JsonObject.of("metadata", metadata));

    assertOnlyMonitoringIsDegraded(METRICS);

    env.user().delete(SERVICE, METRICS);
    cluster.await(() -> cluster.status().condition(ConditionType.DEGRADED).isEmpty());
  }

  @Test
  @Tag("full")
  void aRejectedMetricsServiceDegradesOnlyMonitoring() {
    fail(
        SERVICE,
        METRICS,
        new ApiFault(WriteResponse.Rejected.invalid("spec", "Forbidden: injected"), false));

    assertOnlyMonitoringIsDegraded("Forbidden: injected");
  }

  @Test
  @Tag("full")
  void aWriteThatKeepsConflictingBacksOffAndStopsNoRollout() {
    List<String> old = cluster.podUids();
    fail(SERVICE, "demo", ApiFault.conflict());
    cluster.spec().protoFdMax(20_000);
    apply("headlessService", ANNOTATED);

    cluster.advance(Duration.ofMinutes(20));

    assertThat(isReplaced(old, 3)).isTrue();
    assertThat(attempts).hasSizeBetween(10, 35);
    assertThat(cluster.status().breaker().isClean()).isTrue();
  }

  @Test
  @Tag("full")
  void aWriteWithoutEffectBacksOffAndIsReported() {
    StoredObject service = env.kubernetes().store().list(SERVICE).iterator().next();
    fail(
        SERVICE,
        "demo",
        new ApiFault(
            env.kubernetes()
                .store()
                .edit(StoreWriter.USER, service.key(), WriteCondition.ANY, body -> body),
            false));
    apply("headlessService", ANNOTATED);

    cluster.advance(Duration.ofMinutes(20));

    assertThat(attempts).hasSizeBetween(10, 35);
    assertThat(cluster.status().phaseReason()).contains("Service/demo", "mutating webhook");
  }

  private void assertOnlyMonitoringIsDegraded(String cause) {
    List<String> old = cluster.podUids();
    apply("monitoring", ENABLED);
    cluster.await(() -> isReplaced(old, 3) && cluster.phase() == ClusterPhase.COMPLETED);
    cluster.advance(Duration.ofMinutes(10));
    long calls = cluster.apiWrites();

    cluster.advance(Duration.ofHours(1));

    assertThat(cluster.apiWrites() - calls).isBetween(1L, 14L);
    assertThat(cluster.phase()).isEqualTo(ClusterPhase.COMPLETED);
    assertThat(cluster.status().breaker()).isEqualTo(CircuitBreaker.NEW);
    assertThat(cluster.status().problem(Reason.MONITORING_FAILED).orElseThrow().message())
        .contains(cause);
  }

  private void fail(String kind, String name, ApiFault fault) {
    env.kubernetes()
        .api()
        .add(
            (_, key) -> {
              if (!failing || !key.kind().equals(kind) || !key.name().equals(name)) {
                return Optional.empty();
              }
              attempts.add(env.engine().now());
              return Optional.of(fault);
            });
  }

  private void apply(String field, JsonObject value) {
    cluster.edit(spec -> spec.override(spec.build().with(field, value)));
  }

  private boolean isReplaced(List<String> old, int size) {
    return cluster.podUids().size() == size
        && cluster.podUids().stream().noneMatch(old::contains)
        && cluster.status().size() == size;
  }
}
