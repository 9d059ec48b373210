package io.acko.adapters.simulation.scenario.shrink;

import io.acko.adapters.simulation.engine.decision.RandomChoice;
import io.acko.adapters.simulation.engine.decision.RandomChoice.InjectedFault;
import io.acko.adapters.simulation.engine.decision.RandomChoice.Setting;
import io.acko.adapters.simulation.engine.decision.RandomChoice.TimedAction;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates the source of a regression test from a shrunk run. */
public final class ScenarioSource {
  private static final String PACKAGE = "io.acko.adapters.simulation.scenario";

  private final ShrinkResult shrunk;
  private final String injected;

  public ScenarioSource(ShrinkResult shrunk) {
    this(shrunk, "");
  }

  /**
   * Creates a generator for a run with an injected bug.
   *
   * @param injected the Java expression that creates the bug
   */
  public ScenarioSource(ShrinkResult shrunk, String injected) {
    this.shrunk = shrunk;
    this.injected = injected;
  }

  /** Returns the test's class name, such as {@code Durability27LastReplicaOracleTest}. */
  public String className() {
    String profile =
        Stream.of(shrunk.result().profile().name().split("_"))
            .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
            .collect(Collectors.joining());
    String seed = String.valueOf(shrunk.result().seed()).replace('-', 'M');
    return profile + seed + shrunk.violation().oracle() + "Test";
  }

  public String text() {
    return """
    package %s;

    import static org.assertj.core.api.Assertions.assertThat;

    import io.acko.adapters.simulation.engine.decision.ChoiceScript;
    import io.acko.adapters.simulation.scenario.Scenario.Profile;
    import org.junit.jupiter.api.Test;

    /** %s */
    class %s {

      @Test
      void hasNoViolations() {
        ChoiceScript decisions =
            ChoiceScript.NONE%s;
        Scenario scenario =
            Scenario.of(Profile.%s, %dL)%s
                .withChoices(decisions);

        SimulationResult outcome = Simulation.run(scenario);

        assertThat(outcome.violations()).as(outcome::text).isEmpty();
      }
    }
    """
        .formatted(
            PACKAGE,
            comment(),
            className(),
            shrunk.choices().all().stream()
                .map(ScenarioSource::code)
                .map(call -> "\n            " + call)
                .collect(Collectors.joining()),
            shrunk.result().profile().name(),
            shrunk.result().seed(),
            injected.isEmpty() ? "" : "\n            .with(" + injected + ")");
  }

  private String comment() {
    String words = shrunk.violation().oracle() + ": " + shrunk.violation().message();
    String safe = words.replace("*/", "* /").replace("\\", "/").replaceAll("\\s+", " ");
    return safe.length() > 80 ? safe.substring(0, 80) + "…" : safe;
  }

  private static String code(RandomChoice decision) {
    return switch (decision) {
      case Setting(var actor, var what, var value) ->
          ".setting(" + quoted(actor, what, value) + ")";
      case TimedAction(var actor, int number, var after, var what, var details) -> {
        List<String> named =
            details.entrySet().stream()
                .flatMap(detail -> Stream.of(detail.getKey(), detail.getValue()))
                .toList();
        String more = named.isEmpty() ? "" : ", " + quoted(named.toArray(String[]::new));
        yield ".action("
            + quoted(actor)
            + ", "
            + number
            + ", "
            + quoted(after.toString(), what)
            + more
            + ")";
      }
      case InjectedFault(var actor, long number, var what) ->
          ".fault(" + quoted(actor) + ", " + number + ", " + quoted(what) + ")";
    };
  }

  private static String quoted(String... words) {
    return Stream.of(words)
        .map(word -> '"' + word.replace("\\", "\\\\").replace("\"", "\\\"") + '"')
        .collect(Collectors.joining(", "));
  }
}
