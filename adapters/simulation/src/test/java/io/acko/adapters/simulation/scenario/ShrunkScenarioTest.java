package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.decision.ChoiceScript;
import io.acko.adapters.simulation.engine.decision.RandomChoice;
import io.acko.adapters.simulation.scenario.shrink.ScenarioSource;
import io.acko.adapters.simulation.scenario.shrink.ShrinkReport;
import io.acko.adapters.simulation.scenario.shrink.ShrinkResult;
import io.acko.adapters.simulation.scenario.shrink.Shrinker;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shrinks a run with an injected bug and compiles the generated test. */
@Tag("nightly")
@Tag("planted-bugs")
class ShrunkScenarioTest {
  private static final long NOISY = 44;
  private static final int FEW = 10;

  @TempDir Path folder = Path.of("");

  private static ShrinkResult small;

  private static Scenario faulty() {
    return Scenario.of(NOISY).with(InjectedBugs.countingConflicts());
  }

  @BeforeAll
  static void shrinkOnce() {
    small = shrunk();
  }

  private static ShrinkResult shrunk() {
    return new Shrinker().shrink(ShrunkScenarioTest::faulty).orElseThrow();
  }

  @Test
  void shrinksToAtMostTenChoices() {
    assertThat(small.before()).isGreaterThan(3 * FEW);
    assertThat(small.choices().size()).isBetween(1, FEW);
    assertThat(small.violation().oracle()).isEqualTo("TransientFailureOracle");
    assertThat(small.exhausted()).isFalse();
    assertThat(ShrinkReport.of(small)).contains("VIOLATION TransientFailureOracle", "recreate");
  }

  @Test
  void resultIsMinimal() {
    for (int i = 0; i < small.choices().size(); i++) {
      if (small.choices().all().get(i).family().equals("workload length")) {
        continue; // Added by the shrinker; not needed for the failure.
      }
      List<RandomChoice> fewer = new ArrayList<>(small.choices().all());
      fewer.remove(i);
      SimulationResult outcome = Simulation.run(faulty().withChoices(new ChoiceScript(fewer)));
      assertThat(outcome.violations())
          .noneMatch(found -> found.oracle().equals(small.violation().oracle()));
    }
  }

  @Test
  void shrinkingIsDeterministic() {
    assertThat(shrunk().choices()).isEqualTo(small.choices());
  }

  @Test
  void passingRunIsNotShrunk() {
    assertThat(new Shrinker().shrink(() -> Scenario.of(NOISY))).isEmpty();
  }

  @Test
  void stopsAtRunLimit() {
    List<Integer> reported = new ArrayList<>();
    ShrinkResult some =
        new Shrinker(3, (runs, _, _) -> reported.add(runs))
            .shrink(ShrunkScenarioTest::faulty)
            .orElseThrow();

    assertThat(reported).containsExactly(1, 2, 3);
    assertThat(some.exhausted()).isTrue();
    assertThat(some.violation().oracle()).isEqualTo("TransientFailureOracle");
  }

  @Test
  void thePrintedTestCompilesAndFailsByTheSameOracle() throws Throwable {
    ScenarioSource source = new ScenarioSource(small, "InjectedBugs.countingConflicts()");

    MethodHandle test = compiled(source);

    Assertions.assertThatThrownBy(() -> run(test))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("TransientFailureOracle");
  }

  @Test
  void generatedTestPassesWithoutBug() throws Throwable {
    run(compiled(new ScenarioSource(small)));
  }

  private static void run(MethodHandle test) throws Throwable {
    test.invoke();
  }

  /** Compiles a generated test into this package. */
  private MethodHandle compiled(ScenarioSource source) throws Throwable {
    Path file = folder.resolve(source.className() + ".java");
    Files.writeString(file, source.text());
    JavaCompiler compiler = Objects.requireNonNull(ToolProvider.getSystemJavaCompiler());
    String[] options = {
      "-proc:none",
      "-d",
      folder.toString(),
      "-cp",
      System.getProperty("java.class.path"),
      file.toString()
    };
    assertThat(compiler.run(null, null, null, options)).as(source.text()).isZero();
    byte[] code =
        Files.readAllBytes(
            folder.resolve(
                "io/acko/adapters/simulation/scenario/" + source.className() + ".class"));
    MethodHandles.Lookup here = MethodHandles.lookup();
    Class<?> type = here.defineHiddenClass(code, true).lookupClass();
    MethodType nothing = MethodType.methodType(void.class);
    Object test = here.findConstructor(type, nothing).invokeWithArguments();
    return here.findVirtual(type, "hasNoViolations", nothing).bindTo(test);
  }
}
