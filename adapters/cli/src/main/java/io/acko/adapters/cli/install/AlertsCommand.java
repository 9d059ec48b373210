package io.acko.adapters.cli.install;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the operator's Prometheus alerts. */
@Command(
    name = "alerts",
    description = "Print the operator's alerts as a PrometheusRule.",
    mixinStandardHelpOptions = true)
public final class AlertsCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  private final Installer installer;

  public AlertsCommand(Installer installer) {
    this.installer = installer;
  }

  @Override
  public Integer call() {
    Installer.Settings settings = installer.settings(spec);
    spec.commandLine().getOut().print(installer.alerts(settings.name(), settings.namespace()));
    spec.commandLine().getOut().flush();
    return 0;
  }
}
