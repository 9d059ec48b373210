package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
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
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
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
class LocalFailureTest {
  private static final String SERVICE = ObjectKind.SERVICE.kind();
  private static final String METRICS = "demo-metrics";
  private static final JsonObject ANNOTATED =
      JsonObject.of("metadata", JsonObject.of("annotations", JsonObject.of("a", "b")));
  private static final JsonObject ENABLED = JsonObject.build().put("enabled", true).build();

  private final SimulationEnvironment env = new SimulationEnvironment(new Seed(7), 20_000);
  private final List<Instant> attempts = new ArrayList<>();
  private boolean failing = true;

  @BeforeEach
  void createCluster() {
    env.user().spec().size(3);
    env.operator().start();
    env.user().applySpec();
    await(this::isCompleted);
    env.engine().run(Duration.ofMinutes(1));
  }

  @Test
  @Tag("full")
  void racksAreReplacedAndPodsRestartedWhileAServiceKeepsFailing() {
    List<Uid> old = podUids();
    fail(SERVICE, "demo", ApiFault.webhookDown());
    env.user()
        .spec()
        .size(4)
        .racks(2)
        .breaker(JsonObject.build().put("failureThreshold", 2).build());
    apply("headlessService", ANNOTATED);

    await(() -> isReplaced(old, 4));
    assertThat(status().failedReconcileCount()).isGreaterThan(2).isEqualTo(attempts.size());
    assertThat(status().phaseReason()).contains("failed calling webhook");

    await(() -> status().breaker().state() instanceof BreakerOpenState);
  }

  @Test
  @Tag("full")
  void aRollingRestartIsNotStarvedByFrequentRetries() {
    List<Uid> old = podUids();
    fail(SERVICE, "demo", ApiFault.serverError());
    env.user()
        .spec()
        .protoFdMax(20_000)
        .breaker(JsonObject.build().put("maxBackoff", "1s").build());
    apply("headlessService", ANNOTATED);

    await(() -> isReplaced(old, 3));
    assertThat(attempts).hasSizeGreaterThan(10);
  }

  @Test
  @Tag("full")
  void aFailingConfigMapHoldsUpTheStatefulSetAndTheRestart() {
    List<Uid> old = podUids();
    fail(ObjectKind.CONFIG_MAP.kind(), "demo-0-config", ApiFault.serverError());
    env.user().spec().size(4).protoFdMax(20_000);
    env.user().applySpec();

    await(() -> status().breaker().state() instanceof BreakerOpenState);
    assertThat(attempts).hasSize(10);
    assertThat(podUids()).isEqualTo(old);
  }

  @Test
  @Tag("full")
  void aFailingPdbHoldsUpTheRestartButNotAScaleUp() {
    List<Uid> old = podUids();
    fail(ObjectKind.POD_DISRUPTION_BUDGET.kind(), "demo-pdb", ApiFault.serverError());
    env.user().spec().protoFdMax(20_000);
    env.user().applySpec();
    await(() -> attempts.size() > 2);
    env.user().spec().size(4);
    env.user().applySpec();

    await(() -> status().size() == 4);
    env.engine().run(Duration.ofMinutes(5));
    assertThat(podUids()).containsAll(old);
  }

  @Test
  @Tag("full")
  void retryAfterIsHonoredAndNeverCounted() {
    List<Uid> old = podUids();
    Duration retryAfter = Duration.ofSeconds(20);
    fail(SERVICE, "demo", ApiFault.throttled(retryAfter));
    env.user().spec().protoFdMax(20_000);
    apply("headlessService", ANNOTATED);

    await(() -> !status().breaker().isClean() || (attempts.size() > 15 && isReplaced(old, 3)));
    assertThat(status().breaker().isClean()).isTrue();
    assertThat(status().phaseReason()).contains("Service/demo", "429");
    for (int i = 1; i < attempts.size(); i++) {
      assertThat(attempts.get(i)).isAfterOrEqualTo(attempts.get(i - 1).plus(retryAfter));
    }
    failing = false;
    await(this::isCompleted);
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
    await(() -> status().condition(ConditionType.DEGRADED).isEmpty());
  }

  @Test
  @Tag("full")
  void aRejectedMetricsServiceDegradesOnlyMonitoring() {
    fail(
        SERVICE,
        METRICS,
        new ApiFault(WriteResponse.Rejected.because(422, "Invalid", "injected"), false));

    assertOnlyMonitoringIsDegraded("422 Invalid");
  }

  @Test
  @Tag("full")
  void aWriteThatKeepsConflictingBacksOffAndStopsNoRollout() {
    List<Uid> old = podUids();
    fail(SERVICE, "demo", ApiFault.conflict());
    env.user().spec().protoFdMax(20_000);
    apply("headlessService", ANNOTATED);

    env.engine().run(Duration.ofMinutes(20));

    assertThat(isReplaced(old, 3)).isTrue();
    assertThat(attempts).hasSizeBetween(10, 35);
    assertThat(status().breaker().isClean()).isTrue();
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

    env.engine().run(Duration.ofMinutes(20));

    assertThat(attempts).hasSizeBetween(10, 35);
    assertThat(status().phaseReason()).contains("Service/demo", "mutating webhook");
  }

  private void assertOnlyMonitoringIsDegraded(String cause) {
    List<Uid> old = podUids();
    apply("monitoring", ENABLED);
    await(() -> isReplaced(old, 3) && isCompleted());
    env.engine().run(Duration.ofMinutes(10));
    long calls = env.kubernetes().api().calls();

    env.engine().run(Duration.ofHours(1));

    assertThat(env.kubernetes().api().calls() - calls).isBetween(1L, 14L);
    assertThat(isCompleted()).isTrue();
    assertThat(status().breaker()).isEqualTo(CircuitBreaker.NEW);
    assertThat(status().problem(Reason.MONITORING_FAILED).orElseThrow().message()).contains(cause);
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
    env.user().spec().override(env.user().spec().build().with(field, value));
    env.user().applySpec();
  }

  private boolean isReplaced(List<Uid> old, int size) {
    return podUids().size() == size
        && podUids().stream().noneMatch(old::contains)
        && status().size() == size;
  }

  private List<Uid> podUids() {
    return env.user().pods().stream().map(StoredObject::uid).toList();
  }

  private boolean isCompleted() {
    return status().phase().equals(Optional.of(ClusterPhase.COMPLETED));
  }

  private ClusterStatus status() {
    return env.user().cluster().map(StoredObject::clusterStatus).orElse(ClusterStatus.NONE);
  }

  private void await(SimulationEngine.Condition condition) {
    boolean met = env.engine().runUntil(condition, Duration.ofMinutes(20));
    assertThat(met).as("%s: %s", status().phase(), status().phaseReason()).isTrue();
  }
}
