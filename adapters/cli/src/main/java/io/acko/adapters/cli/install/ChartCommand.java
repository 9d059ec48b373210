package io.acko.adapters.cli.install;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Writes the Helm chart of this version. */
@Command(
    name = "chart",
    description = {
      "Write this version's Helm chart to a directory.",
      "Install it with helm install acko DIRECTORY. Its values.yaml documents all " + "values."
    },
    mixinStandardHelpOptions = true)
public final class ChartCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "DIRECTORY", description = "Output directory. Created if missing.")
  private Path folder = Path.of("acko-chart");

  @Option(
      names = "--overwrite",
      description = "Overwrite files that were edited or written by another version.")
  private boolean overwrite;

  private final Installer installer;

  public ChartCommand(Installer installer) {
    this.installer = installer;
  }

  @Override
  public Integer call() {
    Chart chart = new Chart(installer);
    try {
      List<String> edited = overwrite ? List.of() : chart.edited(folder);
      if (!edited.isEmpty()) {
        spec.commandLine().getErr().println(conflictMessage(edited));
        return 1;
      }
      chart.write(folder);
    } catch (IOException unwritable) {
      spec.commandLine()
          .getErr()
          .println("cannot write the chart to " + folder + ": " + unwritable.getMessage());
      return 1;
    }
    spec.commandLine()
        .getOut()
        .println("wrote the chart to " + folder + "; see its values.yaml for the available values");
    return 0;
  }

  private String conflictMessage(List<String> edited) {
    return folder
        + " has files that differ from this version's chart, so nothing was written: "
        + String.join(", ", edited)
        + "; move your values to a separate file for helm install -f, then use --overwrite";
  }
}
