package io.acko.adapters.cli.install;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the operator's RBAC manifests. */
@Command(
    name = "rbac",
    description = "Print the operator's ServiceAccount, roles and role bindings.",
    mixinStandardHelpOptions = true)
public final class RbacCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  private final Installer installer;

  public RbacCommand(Installer installer) {
    this.installer = installer;
  }

  @Override
  public Integer call() {
    Installer.Settings settings = installer.settings(spec);
    spec.commandLine().getOut().print(new InstallManifest(settings).rbac());
    spec.commandLine().getOut().flush();
    return 0;
  }
}
