package io.acko.adapters.testkit.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Measures the CPU time of the commands and of the reconcile, for a small and a large {@link
 * Workload}. Several builds take turns, so that a change in the machine's speed affects all of
 * them.
 *
 * <p>{@code backup list} is left out, because it waits for a Job that needs a real kubelet.
 */
public final class CommandBenchmark {
  private static final Duration TIMEOUT = Duration.ofMinutes(20);

  /** {@code plan} exits with 7 if its verdict depends on usage that it does not know. */
  private static final Set<Integer> PLANNED = Set.of(0, 7);

  private static final List<TimedCommand> WITHOUT_INPUT =
      Stream.concat(
              Stream.of(new TimedCommand("one TAB", "__complete -- sta")),
              Stream.of(
                      "--version",
                      "help",
                      "explain spec.size",
                      "crds",
                      "rbac",
                      "webhook",
                      "alerts",
                      "dashboard",
                      "completion bash")
                  .map(TimedCommand::new))
          .toList();

  private static final List<TimedCommand> ON_FILES =
      List.of(
          new TimedCommand("validate", "validate after.yaml"),
          new TimedCommand("render", "render after.yaml"),
          new TimedCommand("import", "import aerospike.conf"),
          new TimedCommand(
              "plan --no-simulation",
              "plan after.yaml --from before.yaml --no-simulation",
              PLANNED),
          new TimedCommand("plan --from", "plan after.yaml --from before.yaml", PLANNED),
          new TimedCommand("simulate", "simulate after.yaml --fill 10"));

  private final Path kubeconfig;
  private final Path directory;
  private final List<Path> launchers;
  private final int runs;
  private final Consumer<String> progress;

  /** The samples of each row of the report, for each launcher. */
  private final Map<String, Map<Path, List<Duration>>> samples = new LinkedHashMap<>();

  /**
   * Creates a benchmark.
   *
   * @param directory an empty directory for the generated files
   * @param launchers the {@code acko} script of each build, as an absolute path
   * @param runs how often each command runs. The operator's work is measured once
   * @param progress receives each sample
   */
  public CommandBenchmark(
      Path kubeconfig, Path directory, List<Path> launchers, int runs, Consumer<String> progress) {
    this.kubeconfig = kubeconfig;
    this.directory = directory;
    this.launchers = List.copyOf(launchers);
    this.runs = runs;
    this.progress = progress;
  }

  /**
   * Runs the benchmark, and returns the rows of a Markdown table. Each has the median CPU seconds
   * of each launcher, and the first launcher's ratio to each other one.
   *
   * @throws IllegalStateException if a command fails, or the operator does not finish
   */
  public List<String> measure() {
    // A launcher may build its jars or its class archive on the first call.
    launchers.forEach(
        launcher -> new TimedCommand("--version").run(launcher, directory, kubeconfig));
    repeat(launcher -> WITHOUT_INPUT.forEach(command -> time(command, "none", launcher)));
    for (Workload workload : Workload.values()) {
      write("before.yaml", workload.before());
      write("after.yaml", workload.after());
      write("aerospike.conf", workload.conf());
      repeat(launcher -> ON_FILES.forEach(command -> time(command, workload.cluster(), launcher)));
      launchers.forEach(launcher -> measureCluster(workload, launcher));
    }
    return samples.entrySet().stream().map(row -> row(row.getKey(), row.getValue())).toList();
  }

  private void repeat(Consumer<Path> round) {
    for (int run = 0; run < runs; run++) {
      launchers.forEach(round);
    }
  }

  /** Lets a build's operator create and restart a cluster, and runs its commands against that. */
  private void measureCluster(Workload workload, Path launcher) {
    try (BenchmarkEnvironment environment =
        BenchmarkEnvironment.withNodes(kubeconfig, workload.pods() + 1)) {
      String input = workload.cluster();
      String target = input + " -n " + environment.namespace();
      try (MeasuredOperator operator =
          MeasuredOperator.start(
              List.of(launcher.toString()), kubeconfig, environment.namespace())) {
        operator.awaitMetrics();
        measureOperator(workload, launcher, environment, operator);
        for (int run = 0; run < runs; run++) {
          time(new TimedCommand("status", "status " + target), input, launcher);
          time(
              new TimedCommand("plan", "plan before.yaml -n " + environment.namespace(), PLANNED),
              input,
              launcher);
          time(
              new TimedCommand(
                  "support-bundle", "support-bundle " + target + " --to " + fresh("bundle.zip")),
              input,
              launcher);
          time(new TimedCommand("force-reconcile", "force-reconcile " + target), input, launcher);
          time(new TimedCommand("pause", "pause " + target), input, launcher);
          time(new TimedCommand("resume", "resume " + target), input, launcher);
          environment.awaitComplete(1, TIMEOUT);
        }
      }
      // These only write a request. The operator has stopped, so that nothing carries it out.
      for (int run = 0; run < runs; run++) {
        String store = " pvc://store/backups --name r" + run;
        time(new TimedCommand("backup", "backup " + target + " --to" + store), input, launcher);
        time(new TimedCommand("restore", "restore " + target + " --from" + store), input, launcher);
        time(new TimedCommand("restart", "restart " + target), input, launcher);
        environment.withdrawOperation(input);
      }
    }
  }

  private void measureOperator(
      Workload workload,
      Path launcher,
      BenchmarkEnvironment environment,
      MeasuredOperator operator) {
    ResourceUsage started = operator.cost();
    environment.apply(workload.before());
    environment.awaitComplete(1, TIMEOUT);
    ResourceUsage created = operator.cost();
    Set<String> firstPods = environment.podUids();
    environment.apply(workload.after());
    environment.awaitComplete(1, TIMEOUT);
    ResourceUsage restart = operator.cost().since(created);
    if (!Collections.disjoint(firstPods, environment.podUids())) {
      throw new IllegalStateException("the measured restart did not replace every pod");
    }
    String input = workload.cluster();
    add("run: creation", input, launcher, created.since(started).cpuTime());
    add("run: rolling restart", input, launcher, restart.cpuTime());
    add(
        "run: one reconcile of it",
        input,
        launcher,
        restart.cpuTime().dividedBy(restart.reconciles()));
  }

  private void time(TimedCommand command, String input, Path launcher) {
    add(command.name(), input, launcher, command.run(launcher, directory, kubeconfig));
  }

  private void add(String name, String input, Path launcher, Duration cpu) {
    progress.accept(name + ", " + input + ", " + launcher + ": " + cpu.toMillis() + " ms");
    samples
        .computeIfAbsent("`" + name + "` | " + input, _ -> new LinkedHashMap<>())
        .computeIfAbsent(launcher, _ -> new ArrayList<>())
        .add(cpu);
  }

  private static String row(String title, Map<Path, List<Duration>> byLauncher) {
    List<Double> medians = byLauncher.values().stream().map(CommandBenchmark::median).toList();
    StringBuilder row = new StringBuilder("| " + title + " |");
    medians.forEach(seconds -> row.append(String.format(Locale.ROOT, " %.3f |", seconds)));
    medians.stream()
        .skip(1)
        .forEach(
            other -> row.append(String.format(Locale.ROOT, " %.2f |", medians.getFirst() / other)));
    return row.toString();
  }

  private static double median(List<Duration> times) {
    return times.stream().sorted().toList().get(times.size() / 2).toNanos() / 1e9;
  }

  private void write(String file, String text) {
    try {
      Files.writeString(directory.resolve(file), text);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }

  /** Deletes a file that an earlier run has written, and returns its name. */
  private String fresh(String file) {
    try {
      Files.deleteIfExists(directory.resolve(file));
      return file;
    } catch (IOException undeletable) {
      throw new UncheckedIOException(undeletable);
    }
  }
}
