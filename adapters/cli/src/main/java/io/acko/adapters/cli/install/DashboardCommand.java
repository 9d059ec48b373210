package io.acko.adapters.cli.install;

import io.acko.adapters.observability.WatchFiles;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the dashboard. */
@Command(
    name = "dashboard",
    description = "Print the dashboard, as JSON that Grafana imports.",
    mixinStandardHelpOptions = true)
public final class DashboardCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    spec.commandLine().getOut().print(WatchFiles.dashboard());
    spec.commandLine().getOut().flush();
    return 0;
  }
}
