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
      "Write the Helm chart of this version into a folder, for helm install acko FOLDER.",
      "Its values, each with what it is about, are in the folder's values.yaml."
    },
    mixinStandardHelpOptions = true)
public final class ChartCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "FOLDER", description = "Where the chart goes; it is made if need be.")
  private Path folder = Path.of("acko-chart");

  @Option(
      names = "--overwrite",
      description = "Write over files that were edited, or that another version wrote.")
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
        spec.commandLine().getErr().println(refusal(edited));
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
        .println(
            "wrote the chart to "
                + folder
                + "; its values.yaml tells what can be chosen for helm install");
    return 0;
  }

  private String refusal(List<String> edited) {
    return folder
        + " has other contents than this version writes, so nothing is written: "
        + String.join(", ", edited)
        + "; put values of your own into another file, for helm install -f, and add --overwrite";
  }
}
