package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.PodBehavior;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.scenario.driver.FieldValues;
import io.acko.adapters.simulation.scenario.driver.InitialSpec;
import io.acko.adapters.simulation.scenario.driver.InvalidEdit;
import io.acko.domain.breaker.Open;
import io.acko.domain.breaker.OpenCause;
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
class BlunderTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(45);
  private static final Duration WHILE = Duration.ofMinutes(8);
  private static final InitialSpec INITIAL_SPEC = new FieldValues().scene("two-namespaces");

  private final SimulationEnvironment env = new SimulationEnvironment(new Seed(5), 200);
  private final OracleSet oracles = new OracleSet(env);
  private final ResourceFixtures fixtures = new ResourceFixtures(env);

  private void begin() {
    env.kubernetes().decideFatesBy(new ByImage());
    fixtures.begin(INITIAL_SPEC);
    env.operator().start();
    awaitCompleted();
  }

  private ClusterStatus status() {
    return env.user().cluster().orElseThrow().clusterStatus();
  }

  private void awaitCompleted() {
    env.world().run(Duration.ofMinutes(1));
    boolean met =
        env.world()
            .runUntil(() -> status().phase().equals(Optional.of(ClusterPhase.COMPLETED)), TIMEOUT);
    assertThat(met).as(status().phaseReason()).isTrue();
    oracles.stability().requireWithin(WHILE);
    env.world().run(Duration.ofMinutes(2));
  }

  @ParameterizedTest
  @EnumSource
  void recoversAfterRevert(InvalidEdit edit) {
    begin();
    List<String> before = Likeness.of(env);

    fixtures.put(edit.in(INITIAL_SPEC.cluster()));
    env.world().run(WHILE);
    fixtures.put(INITIAL_SPEC.cluster());
    awaitCompleted();

    oracles.requireSettings(env);
    oracles.ended();
    assertThat(oracles.findings().all()).isEmpty();
    assertThat(Likeness.of(env)).isEqualTo(before);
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
  void invalidSpecOpensBreakerWithoutDisruption(InvalidEdit edit) {
    begin();
    Footprint since = new Footprint(env);

    fixtures.put(edit.in(INITIAL_SPEC.cluster()));
    env.world().run(WHILE);

    assertThat(status().breaker().state())
        .isInstanceOfSatisfying(
            Open.class, open -> assertThat(open.cause()).isEqualTo(OpenCause.PERMANENT_ERROR));
    assertThat(since.seen()).isEqualTo(Seen.STATUS);
  }

  @Test
  void repeatedForceReconcileCausesNoViolation() {
    begin();
    fixtures.put(InvalidEdit.ENTERPRISE_SECTION.in(INITIAL_SPEC.cluster()));
    env.world().run(WHILE);
    env.user().force();
    env.user().force();
    env.world().run(WHILE);
    env.user().force();
    env.world().run(WHILE);
    fixtures.put(INITIAL_SPEC.cluster());
    awaitCompleted();

    oracles.ended();
    assertThat(oracles.findings().all()).isEmpty();
  }

  private record ByImage() implements PodBehavior {
    @Override
    public boolean crashes(StoredObject pod) {
      return pod.spec().list("containers").maps().stream()
          .anyMatch(one -> one.text("image").equals(Optional.of(InvalidEdit.BAD_IMAGE)));
    }

    @Override
    public boolean answersProbes(StoredObject pod) {
      return true;
    }
  }
}
