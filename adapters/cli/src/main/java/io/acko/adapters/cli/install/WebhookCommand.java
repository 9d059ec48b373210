package io.acko.adapters.cli.install;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Prints or installs the admission webhook's manifests. */
@Command(
    name = "webhook",
    description = {
      "Print the admission webhook's Service and configurations.",
      "With --install, apply them, create missing certificates and set the "
          + "caBundle. It is safe to run again."
    },
    mixinStandardHelpOptions = true)
public final class WebhookCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--install", description = "Apply the manifests and create the certificates.")
  private boolean install = false;

  private final Installer installer;

  public WebhookCommand(Installer installer) {
    this.installer = installer;
  }

  @Override
  public Integer call() {
    String manifests = new InstallManifest(installer.webhookSettings(spec)).webhook();
    PrintWriter out = spec.commandLine().getOut();
    if (!install) {
      out.print(manifests);
      out.flush();
      return 0;
    }
    Installer.Result result = installer.installWebhook(spec, manifests);
    result.errors().forEach(spec.commandLine().getErr()::println);
    result.notes().forEach(out::println);
    out.flush();
    return result.errors().isEmpty() ? 0 : 1;
  }
}
