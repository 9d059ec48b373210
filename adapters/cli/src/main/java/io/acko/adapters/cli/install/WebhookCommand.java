package io.acko.adapters.cli.install;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Prints what makes the API server ask the webhook, or installs it together with its keys. */
@Command(
    name = "webhook",
    description = {
      "Print the Service and the configurations of the admission webhook.",
      "With --install they are applied, keys are made where there are none, and the API server is "
          + "made to trust them; to do it again changes nothing that is in use."
    },
    mixinStandardHelpOptions = true)
public final class WebhookCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--install", description = "Apply them, and make the keys.")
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
