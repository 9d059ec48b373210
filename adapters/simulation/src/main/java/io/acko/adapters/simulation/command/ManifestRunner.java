package io.acko.adapters.simulation.command;

import static java.util.stream.Collectors.toMap;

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
   * If no fill keeps the deletes of a namespace, as with two pods or in a cache, the user still
   * needs the fill that keeps the writes, and the deletes of another namespace. Such a namespace
   * therefore fails only if the user has asked for deletes.
   */
  private Trial reported(StandardScenario scenario, InputCluster cluster) {
    List<String> namespaces = StandardScenario.namespaces(cluster);
    ScenarioTrials trials = deletingIn(namespaces, scenario, cluster);
    Trial trial = reported(trials);
    if (deletes.isPresent() || !trials.lostDeletesWhenEmpty()) {
      return trial;
    }
    List<String> losing =
        namespaces.stream()
            .filter(name -> namespaces.size() == 1 || losesDeletes(name, scenario, cluster))
            .toList();
    if (losing.isEmpty()) {
      return trial;
    }
    List<String> keeping = namespaces.stream().filter(name -> !losing.contains(name)).toList();
    return reported(deletingIn(keeping, scenario, cluster))
        .withNote(
            "Deleted records of namespace %s return even with almost empty storage. Count them with --deletes 100."
                .formatted(String.join(" and ", losing)));
  }

  private boolean losesDeletes(String namespace, StandardScenario scenario, InputCluster cluster) {
    Trial empty = deletingIn(List.of(namespace), scenario, cluster).at(0);
    return empty.verdict().outcome() == Outcome.LOSES_DELETES;
  }

  private ScenarioTrials deletingIn(
      List<String> namespaces, StandardScenario scenario, InputCluster cluster) {
    int count = deletes.orElse(DEFAULT_DELETES);
    return new ScenarioTrials(
        scenario, cluster, namespaces.stream().collect(toMap(name -> name, _ -> count)), seed);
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
