package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.decision.ChoiceScript;
import io.acko.adapters.simulation.engine.decision.FiredChoice;
import io.acko.adapters.simulation.engine.decision.RandomChoice.Setting;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.adapters.simulation.scenario.Scenario.SetupHook;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedRefill;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the oracles for deletes, wipes and system metadata detect what they are for. */
class StorageOraclesTest {
  /** One refill restart of three pods, without faults. */
  private static final Scenario REFILL = Scenario.deletes(1).withChoices(ChoiceScript.NONE);

  @Test
  @Tag("full")
  void refillRestartBringsNoDeletedRecordBack() {
    SimulationResult result = Simulation.run(REFILL);

    assertThat(result.violations()).isEmpty();
    assertThat(result.coverage())
        .containsEntry("refills", 3)
        .doesNotContainKey("cold starts with records");
  }

  @Test
  @Tag("full")
  void podThatIsOutdatedWhileItStartsIsRefilledAgain() {
    SimulationResult result =
        Simulation.run(REFILL.with(StorageOraclesTest::changeSpecDuringFirstRefill));

    assertThat(result.violations()).isEmpty();
    assertThat(result.coverage())
        .containsEntry("refills", 4)
        .doesNotContainKey("cold starts with records");
  }

  /** The refilled pod also takes 40 s to pass its readiness probe. */
  private static void changeSpecDuringFirstRefill(SimulationEnvironment env) {
    env.kubernetes()
        .setJoinCheck(
            pod -> {
              if (pod.pod().refillReport().filter(ObservedRefill.EMPTIED::equals).isEmpty()) {
                return env.aerospike().passesReadinessProbe(pod);
              }
              env.user().spec().pullSecret("change");
              env.user().applySpec();
              long latestStart = env.engine().now().minusSeconds(40).toEpochMilli();
              return env.aerospike()
                  .server(pod.key())
                  .filter(server -> server.started() < latestStart)
                  .isPresent();
            });
  }

  @Test
  @Tag("full")
  void detectsRestartThatKeepsDeletedRecords() {
    // With this setting, no pod empties its storage by itself.
    JsonObject onMaster = JsonObject.of("write-commit-level-override", "master");
    Scenario scenario = REFILL.with(env -> env.user().spec().namespaceParameters(onMaster));

    assertThat(oracles(Simulation.run(scenario.with(RefillBugs.keepsTheData()))))
        .contains("ResurrectionOracle");
  }

  @Test
  @Tag("full")
  void detectsWipeAfterCrash() {
    SetupHook crashAfterRefills =
        env ->
            env.engine()
                .after(
                    Duration.ofSeconds(210),
                    () -> {
                      StoredObject pod = env.user().pods().getFirst();
                      // The new pod is pending for long enough that the operator sees it before it
                      // starts. Its records are not surplus by then, because the migrations are
                      // slow.
                      new NodeFaults(env).limitCapacity(NodeCapacity.FULL, Duration.ofMinutes(1));
                      env.aerospike()
                          .mesh()
                          .setMigrationRate(
                              MeshSettings.migratingIn(Duration.ofMinutes(4)).migrationRate());
                      env.engine()
                          .after(
                              Duration.ofMinutes(2),
                              () ->
                                  env.aerospike()
                                      .mesh()
                                      .setMigrationRate(MeshSettings.fast().migrationRate()));
                      env.aerospike().kill(pod.key());
                      env.user().delete(Kinds.POD, pod.key().name());
                    });
    FiredChoice longer = new FiredChoice(Duration.ZERO, new Setting("workload", "length", "PT4M"));
    Scenario scenario =
        REFILL.withChoices(ChoiceScript.of(List.of(longer))).with(crashAfterRefills);

    assertThat(Simulation.run(scenario).violations()).isEmpty();
    assertThat(oracles(Simulation.run(scenario.with(RefillBugs.wipesAfterCrash()))))
        .contains("WipeOracle");
  }

  @Test
  @Tag("nightly")
  @Tag("planted-bugs")
  void randomSeedsFindWipeAfterCrash() {
    assertThat(
            LongStream.range(1, 20)
                .mapToObj(Scenario::deletes)
                .map(scenario -> Simulation.run(scenario.with(RefillBugs.wipesAfterCrash())))
                .anyMatch(result -> oracles(result).contains("WipeOracle")))
        .isTrue();
  }

  private static List<String> oracles(SimulationResult result) {
    return result.violations().stream().map(OracleViolation::oracle).toList();
  }
}
