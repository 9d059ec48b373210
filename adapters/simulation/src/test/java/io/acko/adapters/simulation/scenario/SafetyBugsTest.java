package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.adapters.simulation.scenario.Scenario.Profile;
import io.acko.adapters.simulation.scenario.Scenario.SetupHook;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that random seeds detect bugs in the safety logic. */
@Tag("nightly")
@Tag("planted-bugs")
class SafetyBugsTest {
  private static final int SEEDS = Integer.getInteger("bug.seeds", 100);

  private static Stream<Arguments> bugs() {
    return Stream.of(
        inASlowRoll("safety checks skipped", SafetyBugs::safetyChecksSkipped, "LastReplicaOracle"),
        inASlowRoll("safety checks skipped", SafetyBugs::safetyChecksSkipped, "AvailabilityOracle"),
        inUse("confirmation skipped", SafetyBugs::confirmationSkipped, "ConfirmationOracle"),
        bug(
            "state not persisted",
            _ -> Scenario.basic().with(SafetyBugs.stateNotPersisted()),
            "ConvergenceOracle"),
        during(Profile.ROLL, "two at once", SafetyBugs::twoAtOnce, "OneDisruptionOracle"),
        during(Profile.SHRINK, "two fewer", SafetyBugs::twoFewer, "OneDisruptionOracle"),
        byChance(
            "breaker forgotten",
            SafetyBugs::breakerForgottenByNewProcesses,
            "PermanentFailureOracle"),
        byChance("backoff halved", SafetyBugs::backoffHalved, "TransientFailureOracle"));
  }

  /** Pods become ready long before migrations finish. */
  private static Arguments inASlowRoll(String name, Supplier<SetupHook> fault, String oracle) {
    return bug(
        name,
        seed ->
            Scenario.change(seed, Profile.ROLL).withServers(MeshSettings.slow()).with(fault.get()),
        oracle);
  }

  private static Arguments during(
      Profile change, String name, Supplier<SetupHook> fault, String oracle) {
    return bug(name, seed -> Scenario.change(seed, change).with(fault.get()), oracle);
  }

  private static Arguments inUse(String name, Supplier<SetupHook> fault, String oracle) {
    return bug(name, seed -> Scenario.durability(seed).with(fault.get()), oracle);
  }

  private static Arguments byChance(String name, Supplier<SetupHook> fault, String oracle) {
    return bug(name, seed -> Scenario.of(seed).with(fault.get()), oracle);
  }

  private static Arguments bug(String name, LongFunction<Scenario> scenario, String oracle) {
    return arguments(name, scenario, oracle);
  }

  @ParameterizedTest(name = "{0} is found by {2}")
  @MethodSource("bugs")
  void isDetected(String name, LongFunction<Scenario> scenario, String oracle) {
    Set<String> found = new TreeSet<>();
    int seed = 0;
    while (!found.contains(oracle) && seed < SEEDS) {
      Simulation.run(scenario.apply(++seed)).violations().stream()
          .map(OracleViolation::oracle)
          .forEach(found::add);
    }
    System.out.printf("%s: found by %s within %d seeds%n", name, found, seed);
    assertThat(found).contains(oracle);
  }
}
