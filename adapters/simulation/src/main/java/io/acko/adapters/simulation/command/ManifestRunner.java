package io.acko.adapters.simulation.command;

import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.simulation.report.ScenarioVerdict;
import io.acko.adapters.simulation.report.ScenarioVerdict.Outcome;
import io.acko.adapters.simulation.scenario.demo.StandardScenario;
import io.acko.adapters.simulation.scenario.script.ScriptRunner;
import io.acko.adapters.simulation.scenario.timeline.RunRecording;
import io.acko.adapters.ui.file.InputCluster;
import io.acko.adapters.ui.file.OfflineValidator;
import io.acko.adapters.ui.file.UsageException;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.failure.ValidationFinding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Runs {@code acko simulate MANIFEST}: every scenario for every cluster of a file. */
final class ManifestRunner {
  private final TextWriter writer;
  private final int fillPercent;
  private final long seed;
  private final BiConsumer<String, RunRecording> details;

  /**
   * Creates a runner.
   *
   * @param details receives each run before the verdicts, with a name that suits a file
   */
  ManifestRunner(
      TextWriter writer, int fillPercent, long seed, BiConsumer<String, RunRecording> details) {
    this.writer = writer;
    this.fillPercent = fillPercent;
    this.seed = seed;
    this.details = details;
  }

  /** Prints the verdicts, and returns the exit code of the worst. */
  int run(List<ParsedResource> resources, String file) {
    requireValid(resources);
    List<InputCluster> clusters = InputCluster.all(resources, "default", file);
    List<Outcome> outcomes = new ArrayList<>();
    for (InputCluster cluster : clusters) {
      String prefix = clusters.size() == 1 ? "" : cluster.key().name() + "-";
      Map<StandardScenario, ScenarioVerdict> verdicts = new EnumMap<>(StandardScenario.class);
      for (StandardScenario scenario : StandardScenario.values()) {
        String title = cluster.key() + ": " + scenario.text();
        RunRecording run = ScriptRunner.run(scenario.script(cluster, fillPercent, seed), title);
        details.accept(prefix + scenario.text().replace(' ', '-'), run);
        verdicts.put(scenario, ScenarioVerdict.of(run));
      }
      writer.line(cluster.key() + ", " + fillPercent + "% full, with client writes:");
      verdicts.forEach(this::print);
      verdicts.values().forEach(verdict -> outcomes.add(verdict.outcome()));
    }
    if (outcomes.contains(Outcome.STOPS_WRITES)) {
      writer.line(
          "The fill is a share of the storage, so lower --fill to try the same data with more storage.");
    }
    writer.line("Times are simulated. Set the fill with --fill; see the timelines with --verbose.");
    writer.flush();
    return Collections.max(outcomes).exitCode();
  }

  private void print(StandardScenario scenario, ScenarioVerdict verdict) {
    writer.item(
        "  %-14s%-14s".formatted(scenario.text(), verdict.outcome().text()), verdict.figures());
    verdict.causes().forEach(cause -> writer.text("    ", cause));
  }

  private static void requireValid(List<ParsedResource> resources) {
    OfflineValidator validator = new OfflineValidator(resources);
    List<String> errors = new ArrayList<>();
    for (ParsedResource resource : resources) {
      List<ValidationFinding> findings =
          OfflineValidator.kind(resource)
              .map(kind -> validator.validate(resource, kind, Optional.empty()).problems())
              .orElse(List.of());
      ValidationFinding.errors(findings)
          .forEach(error -> errors.add(resource.location(error.path()) + ": " + error.text()));
    }
    if (!errors.isEmpty()) {
      throw new UsageException(errors);
    }
  }
}
