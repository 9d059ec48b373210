package io.acko.adapters.simulation.command;

import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.simulation.command.ScenarioTrials.Trial;
import io.acko.adapters.simulation.report.ScenarioVerdict;
import io.acko.adapters.simulation.report.ScenarioVerdict.Outcome;
import io.acko.adapters.simulation.report.SimulationReport;
import io.acko.adapters.simulation.scenario.demo.StandardScenario;
import io.acko.adapters.ui.file.InputCluster;
import io.acko.adapters.ui.file.OfflineValidator;
import io.acko.adapters.ui.file.UsageException;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.failure.ValidationFinding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Runs {@code acko simulate MANIFEST}: every scenario for every cluster of a file. */
final class ManifestRunner {
  static final int DEFAULT_DELETES = 100;

  private final TextWriter writer;
  private final Optional<Integer> fillPercent;
  private final Optional<Integer> deletes;
  private final long seed;
  private final BiConsumer<String, Trial> details;

  /**
   * Creates a runner.
   *
   * @param fillPercent how full the storage is; empty to search for the highest percentage that
   *     passes
   * @param deletes how many records of each namespace are deleted before each event; empty for the
   *     default
   * @param details called for each reported run before the verdicts are printed. Its first argument
   *     names the run, for use in a file name
   */
  ManifestRunner(
      TextWriter writer,
      Optional<Integer> fillPercent,
      Optional<Integer> deletes,
      long seed,
      BiConsumer<String, Trial> details) {
    this.writer = writer;
    this.fillPercent = fillPercent;
    this.deletes = deletes;
    this.seed = seed;
    this.details = details;
  }

  /** Prints the verdicts, and returns the exit code of the worst verdict. */
  int run(List<ParsedResource> resources, String file) {
    requireValid(resources);
    List<InputCluster> clusters = InputCluster.all(resources, "default", file);
    List<Outcome> outcomes = new ArrayList<>();
    for (InputCluster cluster : clusters) {
      String prefix = reportPrefix(cluster, clusters);
      writer.line(
          cluster.key()
              + fillPercent
                  .map(fill -> ", " + fill + "% full, with client writes:")
                  .orElse(", with client writes, at the highest fill that survives each event:"));
      writer.flush();
      List<Trial> trials = simulate(cluster);
      trials.forEach(
          trial -> details.accept(prefix + trial.scenario().text().replace(' ', '-'), trial));
      print(trials);
      trials.forEach(trial -> outcomes.add(trial.verdict().outcome()));
    }
    writer.text(
        "",
        "The fill is the used share of each namespace's storage"
            + (fillPercent.isPresent()
                ? ". See"
                : ", searched in steps of "
                    + FillSearch.STEP
                    + "%. Check your own with --fill, and see")
            + " the timelines with --verbose. Times are simulated.");
    writer.text("", SimulationReport.LIMITS);
    writer.flush();
    return Collections.max(outcomes).exitCode();
  }

  /**
   * Returns the cluster's part of a report's file name; empty if there is only one cluster. If
   * clusters share a name, their position is added, so that they do not overwrite each other's
   * reports.
   */
  private static String reportPrefix(InputCluster cluster, List<InputCluster> clusters) {
    if (clusters.size() == 1) {
      return "";
    }
    String name = cluster.key().name();
    boolean isUnique =
        clusters.stream().filter(other -> other.key().name().equals(name)).count() == 1;
    return name + (isUnique ? "" : "." + (clusters.indexOf(cluster) + 1)) + "-";
  }

  /** The scenarios share no state, so they run in parallel. */
  private List<Trial> simulate(InputCluster cluster) {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<CompletableFuture<Trial>> started =
          Stream.of(StandardScenario.values())
              .map(event -> CompletableFuture.supplyAsync(() -> reported(event, cluster), threads))
              .toList();
      return started.stream().map(CompletableFuture::join).toList();
    }
  }

  /**
   * If no fill keeps the deletes, as with two pods or {@code Keep}, the user still needs the fill
   * that keeps the writes. Such a cluster therefore fails only if the user has asked for deletes.
   */
  private Trial reported(StandardScenario scenario, InputCluster cluster) {
    ScenarioTrials trials =
        new ScenarioTrials(scenario, cluster, deletes.orElse(DEFAULT_DELETES), seed);
    Trial trial = reported(trials);
    if (deletes.isPresent() || !trials.lostDeletesWhenEmpty()) {
      return trial;
    }
    return reported(new ScenarioTrials(scenario, cluster, 0, seed))
        .withNote("Deleted records return at any fill. Count them with --deletes 100.");
  }

  private Trial reported(ScenarioTrials trials) {
    return fillPercent.map(trials::at).orElseGet(trials::atHighestFill);
  }

  private void print(List<Trial> trials) {
    writer.item(columns("event", "fill", "verdict"), "result");
    for (Trial trial : trials) {
      ScenarioVerdict verdict = trial.verdict();
      String fill =
          verdict.passed() || fillPercent.isPresent() ? trial.fillPercent() + "%" : "none";
      writer.item(
          columns(trial.scenario().text(), fill, verdict.outcome().text()), verdict.figures());
      verdict.notes().forEach(note -> writer.text("    ", note));
    }
    writer.blank();
  }

  private static String columns(String event, String fill, String verdict) {
    return "  %-14s%-6s%-14s".formatted(event, fill, verdict);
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
