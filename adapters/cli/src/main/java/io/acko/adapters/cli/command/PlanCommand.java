package io.acko.adapters.cli.command;

import io.acko.adapters.cli.command.PlanSimulator.SimulatedCluster;
import io.acko.adapters.cli.output.PlanPrinter;
import io.acko.adapters.cli.output.SimulatedChangePrinter;
import io.acko.adapters.cli.output.ValidationPrinter;
import io.acko.adapters.ui.file.InputCluster;
import io.acko.adapters.ui.file.InputFiles;
import io.acko.adapters.ui.file.ValidationResult;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.application.plan.ChangePreview;
import io.acko.application.plan.PreviewResult;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Tells what a file would do to a cluster, and does nothing. */
@Command(
    name = "plan",
    description = {
      "Tell what a file would do to a cluster; nothing is written.",
      "It looks at the running cluster, or, with --simulate or where no kubeconfig is, at a"
          + " simulated one that has the spec of --from (or of the first of two in -f)."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:told",
      "1:it would be refused, or the cluster cannot be seen",
      "2:a file or option cannot be used"
    })
public final class PlanCommand implements Callable<Integer> {
  private final CliEnvironment around;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private FileOptions files = new FileOptions();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Option(names = "--simulate", description = "Look at no cluster, but at a simulated one.")
  private boolean simulate;

  @Option(
      names = "--from",
      paramLabel = "FILE",
      description = "What the simulated cluster has before; without it, it is created.")
  private Optional<String> from = Optional.empty();

  @Option(
      names = "--no-simulation",
      description = "Leave out what happens to a simulated copy after the next passes.")
  private boolean noRehearsal;

  public PlanCommand(CliEnvironment around) {
    this.around = around;
  }

  @Override
  public Integer call() {
    if (simulate || from.isPresent()) {
      return simulated("as simulated");
    }
    return connection.leadSomewhere(around)
        ? running()
        : simulated("as simulated, since no kubeconfig leads to a cluster");
  }

  private int running() {
    boolean all = true;
    try (CliServices tool = connection.open(around)) {
      List<InputCluster> clusters =
          InputCluster.all(files.read(around), connection.namespace(tool), files.text());
      for (InputCluster cluster : clusters) {
        all &=
            switch (tool.records().stored(cluster.key())) {
              case ReadResult.Unknown<JsonObject>(String why) -> unseen(cluster.key(), why);
              case ReadResult.NotFound<JsonObject> _ -> running(tool, cluster, Optional.empty());
              case ReadResult.Found(JsonObject stored) ->
                  running(tool, cluster, Optional.of(stored));
            };
      }
    }
    return all ? 0 : 1;
  }

  private boolean running(CliServices tool, InputCluster cluster, Optional<JsonObject> stored) {
    ClusterSpec wanted = cluster.spec(stored);
    return isAllowed(cluster, stored)
        && tell(
            tool.plan().plan(cluster.key(), wanted),
            "as it is now",
            cluster.key(),
            () ->
                around
                    .simulator()
                    .map(
                        simulator ->
                            simulator.start(
                                cluster.key(),
                                cluster.judging().templateValues(),
                                stored.map(PlanCommand::spec))),
            wanted);
  }

  private int simulated(String how) {
    if (around.simulator().isEmpty()) {
      spec.commandLine().getErr().println(MissingSimulatorCommand.MESSAGE);
      return MissingSimulatorCommand.EXIT_CODE;
    }
    String namespace = connection.namespaceOr("default");
    List<InputCluster> given = InputCluster.all(files.read(around), namespace, files.text());
    PlannedSpecs versions =
        from.map(
                name ->
                    PlannedSpecs.from(
                        InputCluster.all(
                            InputFiles.read(List.of(name), around.input()), namespace, name),
                        given))
            .orElseGet(() -> PlannedSpecs.among(given));
    boolean all = true;
    for (PlannedSpecs.Version version : versions.all()) {
      all &= simulated(around.simulator().get(), version, how);
    }
    return all ? 0 : 1;
  }

  private boolean simulated(PlanSimulator simulator, PlannedSpecs.Version version, String how) {
    Optional<JsonObject> before = version.before().map(old -> old.completed(Optional.empty()));
    ClusterSpec wanted = version.after().spec(before);
    if (!isAllowed(version.after(), before)) {
      return false;
    }
    ClusterKey key = version.after().key();
    SimulatedCluster stage =
        simulator.start(
            key, version.after().judging().templateValues(), before.map(PlanCommand::spec));
    return tell(stage.plan(wanted), how, key, () -> Optional.of(stage), wanted);
  }

  private static ClusterSpec spec(JsonObject object) {
    return ClusterSpec.read(object.map("spec"));
  }

  private boolean tell(
      PreviewResult outlook,
      String how,
      ClusterKey key,
      Supplier<Optional<SimulatedCluster>> stage,
      ClusterSpec wanted) {
    return switch (outlook) {
      case PreviewResult.Unavailable(String why) -> unseen(key, why);
      case PreviewResult.Available(ChangePreview preview) -> {
        TextWriter paper = paper();
        new PlanPrinter(preview, how).print(paper);
        paper.flush();
        if (!noRehearsal) {
          stage
              .get()
              .ifPresentOrElse(
                  cluster -> rehearse(cluster, wanted),
                  () -> skipRehearsal(MissingSimulatorCommand.MESSAGE));
        }
        yield preview.rejection().isEmpty();
      }
    };
  }

  private boolean unseen(ClusterKey key, String why) {
    spec.commandLine().getErr().println(key + " cannot be seen: " + why);
    return false;
  }

  private void rehearse(SimulatedCluster cluster, ClusterSpec wanted) {
    cluster
        .problem()
        .ifPresentOrElse(
            this::skipRehearsal,
            () -> new SimulatedChangePrinter(cluster.apply(wanted)).print(paper()));
  }

  private void skipRehearsal(String reason) {
    TextWriter paper = paper();
    paper.blank();
    paper.text("", "no rehearsal: " + reason);
    paper.flush();
  }

  private boolean isAllowed(InputCluster cluster, Optional<JsonObject> before) {
    ValidationResult judged = cluster.judged(before);
    boolean refused = judged.errors() > 0;
    if (!judged.remarks().isEmpty()) {
      TextWriter paper = refused ? errors() : paper();
      if (refused) {
        paper.line(cluster.key() + " would be refused:");
      }
      new ValidationPrinter(List.of(judged), List.of()).print(paper);
      paper.blank();
      paper.flush();
    }
    return !refused;
  }

  private TextWriter paper() {
    return new TextWriter(spec.commandLine().getOut(), around.columns());
  }

  private TextWriter errors() {
    return new TextWriter(spec.commandLine().getErr(), around.columns());
  }
}
