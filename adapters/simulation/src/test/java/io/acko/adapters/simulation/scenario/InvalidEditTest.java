package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.scenario.driver.FieldValues;
import io.acko.adapters.simulation.scenario.driver.InitialSpec;
import io.acko.adapters.simulation.scenario.driver.InvalidEdit;
import io.acko.domain.breaker.BreakerOpenCause;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Stores invalid specs past the webhook and reverts them. The cluster must recover. */
class InvalidEditTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(45);
  private static final Duration WHILE = Duration.ofMinutes(8);
  private static final InitialSpec INITIAL_SPEC = new FieldValues().initialSpec("two-namespaces");

  private final SimulationEnvironment env = new SimulationEnvironment(new Seed(5), 200);
  private final OracleSet oracles = new OracleSet(env);
  private final ResourceFixtures fixtures = new ResourceFixtures(env);

  private void begin() {
    env.kubernetes().setPodBehavior(InvalidEdit.POD_BEHAVIOR);
    fixtures.begin(INITIAL_SPEC);
    env.operator().start();
    awaitCompleted();
  }

  private ClusterStatus status() {
    return env.user().cluster().orElseThrow().clusterStatus();
  }

  private void awaitCompleted() {
    env.engine().run(Duration.ofMinutes(1));
    boolean met =
        env.engine()
            .runUntil(() -> status().phase().equals(Optional.of(ClusterPhase.COMPLETED)), TIMEOUT);
    assertThat(met).as(status().phaseReason()).isTrue();
    oracles.convergence().requireWithin(WHILE);
    env.engine().run(Duration.ofMinutes(2));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void recoversAfterRevert(InvalidEdit edit) {
    begin();
    List<String> before = ClusterSnapshot.of(env);

    fixtures.put(edit.applyTo(INITIAL_SPEC.cluster()));
    env.engine().run(WHILE);
    fixtures.put(INITIAL_SPEC.cluster());
    awaitCompleted();

    oracles.requireRuntimeConfig(env);
    oracles.ended();
    assertThat(oracles.violations().all()).isEmpty();
    assertThat(ClusterSnapshot.of(env)).isEqualTo(before);
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "SIZE_NEGATIVE",
        "SIZE_ABOVE_THE_LIMIT",
        "NO_IMAGE",
        "ENTERPRISE_SECTION",
        "ENTERPRISE_PARAMETER",
        "DUPLICATE_RACK_ID",
        "CONFIG_SECTION_AS_STRING"
      })
  @Tag("B088")
  @Tag("F003")
  @Tag("full")
  void invalidSpecOpensBreakerWithoutDisruption(InvalidEdit edit) {
    begin();
    ChangeEffectRecorder since = new ChangeEffectRecorder(env);

    fixtures.put(edit.applyTo(INITIAL_SPEC.cluster()));
    env.engine().run(WHILE);

    assertThat(status().breaker().state())
        .isInstanceOfSatisfying(
            BreakerOpenState.class,
            open -> assertThat(open.cause()).isEqualTo(BreakerOpenCause.PERMANENT_ERROR));
    assertThat(since.effect()).isEqualTo(ObservedEffect.STATUS);
  }

  @Test
  void repeatedForceReconcileCausesNoViolation() {
    begin();
    fixtures.put(InvalidEdit.ENTERPRISE_SECTION.applyTo(INITIAL_SPEC.cluster()));
    env.engine().run(WHILE);
    env.user().force();
    env.user().force();
    env.engine().run(WHILE);
    env.user().force();
    env.engine().run(WHILE);
    fixtures.put(INITIAL_SPEC.cluster());
    awaitCompleted();

    oracles.ended();
    assertThat(oracles.violations().all()).isEmpty();
  }
}
