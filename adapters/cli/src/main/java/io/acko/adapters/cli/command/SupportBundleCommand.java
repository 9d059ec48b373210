package io.acko.adapters.cli.command;

import io.acko.adapters.cli.bundle.SupportBundle;
import io.acko.adapters.ui.file.OutputFile;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Writes a {@link SupportBundle} to a file. */
@Command(
    name = "support-bundle",
    description = {
      "Write diagnostic information about a cluster to a zip file.",
      "Read-only. Secrets are not read, and passwords, tokens and keys are redacted."
    })
public final class SupportBundleCommand extends ClusterCommand {

  @Option(
      names = "--to",
      paramLabel = "FILE",
      description = "Output file (default: NAME-support-bundle.zip).")
  private Optional<Path> to = Optional.empty();

  public SupportBundleCommand(CliEnvironment env) {
    super(env);
  }

  @Override
  public Integer call() {
    return new StoredClusterLoader(env, connection, spec.commandLine())
        .read(name, (services, key, object) -> write(bundle(services, key, object)));
  }

  private SupportBundle bundle(CliServices services, ClusterKey key, JsonObject object) {
    return new SupportBundle(
        env.version(),
        key,
        env.time().now(),
        services.report(key, object),
        services.plan().plan(key, ClusterSpec.read(object.map("spec"))));
  }

  private int write(SupportBundle bundle) {
    Path file = to.orElseGet(() -> Path.of(name + "-support-bundle.zip"));
    try {
      OutputFile.ARCHIVE.requireOverwritable(file);
      try (OutputStream out = Files.newOutputStream(file)) {
        bundle.write(out);
      }
    } catch (IOException unwritable) {
      return fail(file + " cannot be written: " + unwritable);
    }
    out().println(file + " contains the support bundle of " + bundle.key());
    return 0;
  }
}
