package io.acko.adapters.simulation.command;

import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.simulation.report.DemoStory;
import io.acko.adapters.simulation.report.SimulationReport;
import io.acko.adapters.simulation.report.SimulationSummary;
import io.acko.adapters.simulation.report.TerminalTimeline;
import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.demo.DemoScenario;
import io.acko.adapters.simulation.scenario.timeline.RunRecording;
import io.acko.adapters.ui.file.FileOptions;
import io.acko.adapters.ui.file.InputFiles;
import io.acko.adapters.ui.file.OutputFile;
import io.acko.adapters.ui.file.UsageException;
import io.acko.adapters.ui.text.TextWriter;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs the operator against the simulator and prints a timeline. */
@Command(
    name = "simulate",
    description = {
      "Run the operator against simulated Kubernetes and Aerospike in virtual time.",
      "Without arguments, shows how the circuit breaker treats a permanent and a "
          + "transient failure, and an upgrade during a node drain.",
      "With a manifest as FILE, simulates an upgrade, a drain and a lost machine for "
          + "each of its clusters, and prints how full the storage can be for the cluster "
          + "to survive each event.",
      "With --profile, runs a randomized test and lists its random choices. Add "
          + "--seeds to run many seeds on all cores, or --shrink to reduce a failing seed"
          + " to a minimal timeline and a regression test.",
      "Example: acko simulate --profile mixed --seeds 5000"
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:the simulation passed",
      "1:a check failed, or a scenario stopped writes or brought deleted records back",
      "2:invalid file or option",
      "4:in a scenario, the operator waits for a person",
      "6:a scenario lost data"
    })
public final class SimulateCommand implements Callable<Integer> {
  private static final int DEFAULT_WIDTH = 120;
  private static final int SUMMARY_WIDTH = 100;

  /** Every deleted record is read again for each sample of the timeline. */
  private static final int MAX_DELETES = 1000;

  private final Map<String, String> environment;
  private final InputStream input;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private FileOptions files = new FileOptions();

  @Option(
      names = "--profile",
      paramLabel = "PROFILE",
      description =
          "Randomized test to run: durability (many changes, few failures), "
              + "swarm (all fault types), short (one minute of swarm), chaos (swarm with "
              + "slow migrations), spec-fuzz (valid and invalid spec changes), "
              + "reverts (edits that cannot complete), "
              + "mistakes (a wrong value in any field, then its correction), "
              + "policies (a quota or an admission policy obstructs a change), "
              + "routine (ordinary changes at any fill), backups (schedules and restores), "
              + "deletes (refill restarts under faults), "
              + "busy (single failures beside stalls and short network faults), basic (fixed "
              + "changes, no faults) or mixed (a mix of all).")
  private Optional<SimulationProfile> profile = Optional.empty();

  @Option(names = "--seed", paramLabel = "N", description = "Random seed (default: 1).")
  private Optional<Long> seed = Optional.empty();

  @Option(
      names = "--html",
      paramLabel = "FILE",
      description = "Path of the HTML report (default: ${DEFAULT-VALUE}; for a manifest, none).")
  private String html = "acko-simulation.html";

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description =
          "Run N seeds and print only the result. The demo runs each seed twice to "
              + "check determinism.")
  private long seeds = 0;

  @Option(
      names = "--from",
      paramLabel = "N",
      description = "First seed for --seeds (default: --seed, or 1).")
  private Optional<Long> from = Optional.empty();

  @Option(
      names = "--shrink",
      description = "Reduce a failing --seed of a --profile to a minimal run.")
  private boolean shrink = false;

  @Option(
      names = "--fill",
      paramLabel = "PERCENT",
      description =
          "How full the storage of a manifest's cluster is (default: search for the highest fill that passes).")
  private Optional<Integer> fill = Optional.empty();

  @Option(
      names = "--deletes",
      paramLabel = "N",
      description =
          "For a manifest, delete N records of each namespace before each event, and count those that return (at most "
              + MAX_DELETES
              + "; default: "
              + ManifestRunner.DEFAULT_DELETES
              + ", or 0 where even almost empty storage returns them).")
  private Optional<Integer> deletes = Optional.empty();

  @Option(names = "--verbose", description = "Print the timeline of the demo or of each scenario.")
  private boolean verbose = false;

  public SimulateCommand(Map<String, String> environment, InputStream input) {
    this.environment = Map.copyOf(environment);
    this.input = input;
  }

  @Override
  public Integer call() {
    Optional<String> file = files.atMostOne();
    if (file.isPresent() && profile.isPresent()) {
      throw new UsageException("FILE and --profile are mutually exclusive. Specify only one.");
    }
    if (shrink && (profile.isEmpty() || seeds > 0)) {
      throw new UsageException("--shrink requires --profile and cannot be used with --seeds.");
    }
    requireSeeds();
    if (file.isPresent()) {
      return simulateManifest(InputFiles.read(List.of(file.get()), input), file.get());
    }
    if (fill.isPresent()) {
      throw new UsageException("--fill requires a manifest.");
    }
    if (deletes.isPresent()) {
      throw new UsageException("--deletes requires a manifest.");
    }
    if (profile.isPresent()) {
      ProfileRunner runner =
          new ProfileRunner(spec.commandLine().getOut(), spec.commandLine().getErr(), this::one);
      if (seeds > 0) {
        return runner.many(profile.get(), from.or(() -> seed).orElse(1L), seeds);
      }
      Supplier<Scenario> scenario = () -> profile.get().scenario(seed.orElse(1L));
      return shrink ? runner.shrunk(scenario) : runner.one(scenario.get());
    }
    return seeds > 0 ? many(from.or(() -> seed).orElse(1L), this::demo) : demo();
  }

  private int simulateManifest(List<ParsedResource> resources, String name) {
    if (fill.isPresent() && (fill.get() < 0 || fill.get() > 100)) {
      throw new UsageException("--fill is " + fill.get() + ". Use a percentage from 0 to 100.");
    }
    if (deletes.isPresent() && (deletes.get() < 0 || deletes.get() > MAX_DELETES)) {
      throw new UsageException(
          "--deletes is " + deletes.get() + ". Use a number from 0 to " + MAX_DELETES + ".");
    }
    if (seeds > 0) {
      throw new UsageException("--seeds cannot be used with a manifest. Use --seed.");
    }
    List<Integer> reports = new ArrayList<>();
    ManifestRunner runner =
        new ManifestRunner(
            writer(),
            fill,
            deletes,
            seed.orElse(1L),
            (suffix, trial) -> {
              RunRecording run = trial.run();
              if (verbose) {
                writer().section(run.title());
                timeline().print(run);
              }
              if (isGiven("--html")) {
                String page =
                    SimulationReport.render(run, SimulationSummary.of(run, trial.verdict()));
                reports.add(write(html.replaceFirst("(\\.html?)?$", "-" + suffix + ".html"), page));
              }
            });
    int code = runner.run(resources, name);
    return code == 0 && reports.contains(1) ? 1 : code;
  }

  private boolean isGiven(String option) {
    return spec.commandLine().getParseResult().hasMatchedOption(option);
  }

  private TextWriter writer() {
    return new TextWriter(spec.commandLine().getOut(), SUMMARY_WIDTH);
  }

  /**
   * Validates {@code --seeds} and the options that are combined with it. Without this check, the
   * command could report success although it did not run the requested seeds.
   */
  private void requireSeeds() {
    boolean given = isGiven("--seeds");
    if (given && seeds < 1) {
      throw new UsageException("--seeds is " + seeds + ". It must be at least 1.");
    }
    if (!given && from.isPresent()) {
      throw new UsageException("--from requires --seeds. Use --seed to run a single seed.");
    }
    if (from.isPresent() && seed.isPresent()) {
      throw new UsageException("--from and --seed both name the first seed. Specify only one.");
    }
    if (given && (verbose || isGiven("--html"))) {
      throw new UsageException(
          "--html and --verbose show a single run. Use --seed instead of --seeds.");
    }
    if (from.or(() -> seed).orElse(1L) > Long.MAX_VALUE - seeds) {
      throw new UsageException(
          seeds + " seeds would exceed the largest possible seed. Use a lower --from.");
    }
  }

  private static Optional<String> problem(RunRecording recording) {
    return recording.problems().stream().map(problem -> problem.text()).findFirst();
  }

  /** Prints one run, writes its HTML report, and returns the exit code. */
  private int one(RunRecording recording) {
    return one(recording, SimulationReport.render(recording));
  }

  private int one(RunRecording recording, String report) {
    timeline().print(recording);
    int written = write(html, report);
    PrintWriter out = spec.commandLine().getOut();
    SimulationSummary.of(recording).print(out);
    out.flush();
    return recording.passed() ? written : 1;
  }

  private int demo() {
    RunRecording run = new DemoScenario(seed.orElse(1L)).run();
    if (!run.passed()) {
      return one(run);
    }
    DemoStory story = new DemoStory(run);
    if (verbose) {
      return one(run, story.html());
    }
    story.print(writer());
    return write(html, story.html());
  }

  private int write(String name, String page) {
    try {
      Path path = Path.of(name);
      OutputFile.PAGE.requireOverwritable(path);
      Files.writeString(path, page);
      spec.commandLine().getOut().println("HTML report: " + path);
      spec.commandLine().getOut().flush();
      return 0;
    } catch (IOException | InvalidPathException unwritable) {
      return failed(
          "Cannot write " + name + " (" + unwritable + "). Choose a different path with --html.");
    }
  }

  /** Runs the demo twice with one seed. Returns a problem if the runs differ or fail. */
  private Optional<String> demo(long number) {
    RunRecording run = new DemoScenario(number).run();
    return run.equals(new DemoScenario(number).run())
        ? problem(run)
        : Optional.of("two runs with the same seed differ");
  }

  private int many(long first, LongFunction<Optional<String>> trial) {
    SeedProgress count = new SeedProgress(seeds, spec.commandLine().getErr());
    for (long number = first; number < first + seeds; number++) {
      count.done(number, trial.apply(number));
    }
    PrintWriter out = spec.commandLine().getOut();
    out.println(seeds + " seeds from " + first + ": " + count.broken() + " failed");
    out.flush();
    return count.broken() == 0 ? 0 : 1;
  }

  private int failed(String why) {
    spec.commandLine().getErr().println(why);
    return 1;
  }

  private TerminalTimeline timeline() {
    return new TerminalTimeline(spec.commandLine().getOut(), columns(), colours());
  }

  private boolean colours() {
    return isTerminal() && environment.getOrDefault("NO_COLOR", "").isEmpty();
  }

  private int columns() {
    String width = environment.getOrDefault("COLUMNS", "");
    return width.matches("[1-9]\\d{1,3}") ? Integer.parseInt(width) : DEFAULT_WIDTH;
  }

  private static boolean isTerminal() {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
  }
}
