package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A pod copies its file some seconds after it was made, when that may be another (ADR 0046). */
class ForeignFileTest {
  private static final Duration LONG_ENOUGH = Duration.ofMinutes(15);
  private static final String POD = "demo-0-1";

  private final SimulationEnvironment stage =
      new SimulationEnvironment(new Seed(5), 300, MeshSettings.laden());
  private final OracleSet jury = new OracleSet(stage);
  private final SimulatedUser user = stage.user();
  private final ClientLoad load = new ClientLoad(stage);
  private final DurabilityOracle acknowledged = jury.judge(stage, load.client());

  @BeforeEach
  void aPodIsMadeAnewAndHasNotStartedYet() {
    stage.operator().start();
    user.applySheet();
    stage.world().run(LONG_ENOUGH);
    load.begin();
    user.delete(Kinds.POD, POD);
    stage.world().runUntil(() -> pod().filter(pod -> !pod.terminating()).isPresent(), LONG_ENOUGH);
  }

  @Test
  void aSettingThatIsTakenBackMeanwhileDoesNotStayOnItsServer() {
    user.sheet().files(20_000);
    itStartsWithAnotherFile();

    user.sheet().files(15_000);
    itIsMadeAnewAndNothingIsLost();
  }

  @Test
  void aNamespaceThatIsTakenBackMeanwhileHoldsNoRollForGood() {
    user.sheet().namespaces(List.of("test", "more"));
    itStartsWithAnotherFile();

    user.sheet().namespaces(List.of("test"));
    itIsMadeAnewAndNothingIsLost();
  }

  @Test
  void oneThatCopiedWhatSomebodyScribbledIsMadeAnew() {
    user.sheet().paused(true);
    user.applySheet();
    user.meddle(ObjectKind.CONFIG_MAP.kind(), "demo-0-config");
    itStartsWithAnotherFile();

    user.sheet().paused(false);
    itIsMadeAnewAndNothingIsLost();
  }

  private void itStartsWithAnotherFile() {
    user.applySheet();
    stage
        .world()
        .runUntil(
            () -> pod().filter(pod -> !pod.pod().copied().isEmpty()).isPresent(), LONG_ENOUGH);
    StoredObject pod = pod().orElseThrow();
    assertThat(pod.pod().copiedHash())
        .isNotEmpty()
        .isNotEqualTo(pod.annotation(ObjectNames.CONFIG_HASH).orElseThrow());
  }

  private void itIsMadeAnewAndNothingIsLost() {
    Uid foreign = pod().orElseThrow().uid();
    user.applySheet();
    stage.world().run(LONG_ENOUGH);

    assertThat(pod().orElseThrow().uid()).isNotEqualTo(foreign);
    assertThat(user.cluster().orElseThrow().clusterStatus().phase())
        .contains(ClusterPhase.COMPLETED);
    acknowledged.requireAll();
    jury.requireSettings(stage);
    assertThat(jury.findings().all()).isEmpty();
  }

  private Optional<StoredObject> pod() {
    return user.pods().stream().filter(pod -> pod.key().name().equals(POD)).findFirst();
  }
}
