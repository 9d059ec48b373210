package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.scenario.driver.FieldValues;
import io.acko.adapters.simulation.scenario.driver.InitialSpec;
import io.acko.adapters.simulation.scenario.driver.InvalidEdit;
import io.acko.domain.breaker.BreakerOpenCause;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Stores invalid specs past the webhook and reverts them. The cluster must recover. */
@SimulationTest
class InvalidEditTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(45);
  private static final Duration WHILE = Duration.ofMinutes(8);
  private static final InitialSpec INITIAL_SPEC = new FieldValues().initialSpec("two-namespaces");

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(5);
  private final SimulationEnvironment env = cluster.env();
  private final ResourceFixtures fixtures = new ResourceFixtures(env);

  @BeforeEach
  void createCluster() {
    var _ = cluster.client();
    env.kubernetes().setPodBehavior(InvalidEdit.POD_BEHAVIOR);
    fixtures.begin(INITIAL_SPEC);
    cluster.withTimeout(TIMEOUT).startOperator();
    requireConvergence();
  }

  private void requireConvergence() {
    cluster.advance(Duration.ofMinutes(1));
    cluster.awaitPhase(ClusterPhase.COMPLETED);
    cluster.oracles().convergence().requireWithin(WHILE);
    cluster.advance(Duration.ofMinutes(2));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void recoversAfterRevert(InvalidEdit edit) {
    List<String> before = ClusterSnapshot.of(env);

    fixtures.put(edit.applyTo(INITIAL_SPEC.cluster()));
    cluster.advance(WHILE);
    fixtures.put(INITIAL_SPEC.cluster());
    requireConvergence();

    cluster.oracles().requireRuntimeConfig(env);
    cluster.oracles().ended();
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
    ChangeEffectRecorder since = new ChangeEffectRecorder(env);

    fixtures.put(edit.applyTo(INITIAL_SPEC.cluster()));
    cluster.advance(WHILE);

    assertThat(cluster.status().breaker().state())
        .isInstanceOfSatisfying(
            BreakerOpenState.class,
            open -> assertThat(open.cause()).isEqualTo(BreakerOpenCause.PERMANENT_ERROR));
    assertThat(since.effect()).isEqualTo(ObservedEffect.STATUS);
  }

  @Test
  void repeatedForceReconcileCausesNoViolation() {
    fixtures.put(InvalidEdit.ENTERPRISE_SECTION.applyTo(INITIAL_SPEC.cluster()));
    cluster.advance(WHILE);
    cluster.forceRetry();
    cluster.forceRetry();
    cluster.advance(WHILE);
    cluster.forceRetry();
    cluster.advance(WHILE);
    fixtures.put(INITIAL_SPEC.cluster());
    requireConvergence();

    cluster.oracles().ended();
  }
}
