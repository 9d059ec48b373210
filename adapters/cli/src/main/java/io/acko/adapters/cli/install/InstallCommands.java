package io.acko.adapters.cli.install;

import io.acko.adapters.crd.CustomResourceDefinitions;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The commands that print what an installation of the operator needs. */
public final class InstallCommands {
  private final Installer installer;

  public InstallCommands(Installer installer) {
    this.installer = installer;
  }

  /** Returns the commands in the order of the help. */
  public List<Callable<Integer>> all() {
    return List.of(
        new Crds(), new Rbac(), new WebhookCommand(installer), new Alerts(), new Dashboard());
  }

  /** Prints one text. */
  @Command(mixinStandardHelpOptions = true)
  private abstract static class PrintCommand implements Callable<Integer> {
    @Spec CommandSpec spec = CommandSpec.create();

    abstract String text();

    @Override
    public Integer call() {
      spec.commandLine().getOut().append(text()).flush();
      return 0;
    }
  }

  @Command(name = "crds", description = "Print the CustomResourceDefinitions.")
  private static final class Crds extends PrintCommand {
    @Override
    String text() {
      return CustomResourceDefinitions.all().stream()
          .map(CustomResourceDefinitions::text)
          .map(text -> text.startsWith("---") ? text : "---\n" + text)
          .collect(Collectors.joining());
    }
  }

  @Command(
      name = "rbac",
      description = "Print the operator's ServiceAccount, roles and role bindings.")
  private final class Rbac extends PrintCommand {
    @Override
    String text() {
      return new InstallManifest(installer.settings(spec)).rbac();
    }
  }

  @Command(name = "alerts", description = "Print the operator's alerts as a PrometheusRule.")
  private final class Alerts extends PrintCommand {
    @Override
    String text() {
      Installer.Settings settings = installer.settings(spec);
      return installer.alerts(settings.name(), settings.namespace());
    }
  }

  @Command(name = "dashboard", description = "Print the Grafana dashboard as JSON.")
  private final class Dashboard extends PrintCommand {
    @Override
    String text() {
      return installer.dashboard();
    }
  }
}
