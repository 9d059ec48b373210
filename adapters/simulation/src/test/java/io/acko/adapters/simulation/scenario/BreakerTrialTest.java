package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi.Verb;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A breaker that transient failures opened is quiet while they last, and closes soon after. */
@Tag("full")
class BreakerTrialTest {
  private static final Duration MAX_BACKOFF = Duration.ofMinutes(5);

  /** The time for the preflight or the stability check of a trial. */
  private static final Duration TRIAL = Duration.ofMinutes(1);

  private final SimulationEnvironment env = new SimulationEnvironment(new Seed(7), 100);
  private final OracleSet oracles = new OracleSet(env);
  private String failingKind = "";
  private boolean statusFails;

  @BeforeEach
  void createCluster() {
    env.kubernetes()
        .api()
        .add(
            (verb, key) -> {
              boolean fails =
                  verb == Verb.STATUS
                      ? statusFails
                      : key.kind().equals(failingKind) && key.name().startsWith("demo-0");
              return fails ? Optional.of(ApiFault.serverError()) : Optional.empty();
            });
    env.user().spec().size(2);
    env.operator().start();
    env.user().applySpec();
    await(() -> status().phase().equals(Optional.of(ClusterPhase.COMPLETED)), MAX_BACKOFF);
  }

  @AfterEach
  void violatesNoOracle() {
    assertThat(oracles.violations().all()).isEmpty();
  }

  /** A preflight precedes the write of the StatefulSet, and a stability check that of the pod. */
  @ParameterizedTest
  @ValueSource(strings = {"StatefulSet", "Pod"})
  void failedTrialsEmitNoEventAndTheFirstOneAfterTheOutageCloses(String kind) {
    open(kind);
    await(() -> failedTrials() == 1, MAX_BACKOFF.plus(TRIAL));
    List<String> warnings = warnings();

    env.operator().crash();
    env.operator().start();
    env.engine().run(Duration.ofMinutes(35));

    assertThat(failedTrials()).isBetween(6, 8);
    assertThat(warnings()).isEqualTo(warnings).containsOnlyOnce("CircuitBreakerActive");
    assertThat(events().stream().map(BreakerTrialTest::reason))
        .containsOnlyOnce("CircuitBreakerHalfOpen");

    failingKind = "";
    await(() -> status().breaker().isClean(), MAX_BACKOFF.plus(TRIAL));
  }

  @Test
  void followsTheConfiguredMaximumWhileTheStatusCannotBeWritten() {
    env.user().spec().preflight(false).breaker(JsonObject.build().put("maxBackoff", "30s").build());
    open(Kinds.STATEFUL_SET);
    statusFails = true;
    env.engine().run(Duration.ofMinutes(10));

    statusFails = false;
    failingKind = "";
    await(() -> status().breaker().isClean(), Duration.ofSeconds(31));
  }

  private void open(String kind) {
    failingKind = kind;
    env.user().spec().protoFdMax(20_000);
    env.user().applySpec();
    await(() -> status().breaker().opening().isPresent(), Duration.ofMinutes(15));
  }

  private int failedTrials() {
    return status().breaker().opening().orElseThrow().failedTrials();
  }

  private List<String> warnings() {
    return events().stream()
        .filter(event -> event.body().text("type").orElseThrow().equals("Warning"))
        .map(BreakerTrialTest::reason)
        .toList();
  }

  private List<StoredObject> events() {
    return List.copyOf(env.kubernetes().store().list(Kinds.EVENT));
  }

  private static String reason(StoredObject event) {
    return event.body().text("reason").orElseThrow();
  }

  private ClusterStatus status() {
    return env.user().cluster().orElseThrow().clusterStatus();
  }

  private void await(SimulationEngine.Condition condition, Duration limit) {
    boolean met = env.engine().runUntil(condition, limit);
    assertThat(met).as("%s: %s", status().breaker(), status().phaseReason()).isTrue();
  }
}
