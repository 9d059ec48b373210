package io.acko.adapters.cli.install;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the dashboard. */
@Command(
    name = "dashboard",
    description = "Print the Grafana dashboard as JSON.",
    mixinStandardHelpOptions = true)
public final class DashboardCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  private final Installer installer;

  public DashboardCommand(Installer installer) {
    this.installer = installer;
  }

  @Override
  public Integer call() {
    spec.commandLine().getOut().print(installer.dashboard());
    spec.commandLine().getOut().flush();
    return 0;
  }
}
