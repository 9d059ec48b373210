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
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Writes all that is known of a cluster into an archive. */
@Command(
    name = "report",
    description = {
      "Write all that is known of a cluster into a zip file, to be sent to whoever helps.",
      "It only reads, asks for no Secret, and leaves passwords, tokens and keys out."
    },
    mixinStandardHelpOptions = true)
public final class SupportBundleCommand implements Callable<Integer> {
  private final CliEnvironment around;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "NAME", description = "The cluster's name.")
  private String name = "";

  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Option(
      names = "--to",
      paramLabel = "FILE",
      description = "Where to write it; NAME-report.zip by default.")
  private Optional<Path> to = Optional.empty();

  public SupportBundleCommand(CliEnvironment around) {
    this.around = around;
  }

  @Override
  public Integer call() {
    return new StoredCluster(around, connection, spec.commandLine())
        .read(name, (tool, key, object) -> write(bundle(tool, key, object)));
  }

  private SupportBundle bundle(CliServices tool, ClusterKey key, JsonObject object) {
    return new SupportBundle(
        around.version(),
        key,
        around.time().now(),
        object,
        tool.records().events(key),
        tool.plan().plan(key, ClusterSpec.read(object.map("spec"))));
  }

  private int write(SupportBundle bundle) {
    Path file = to.orElseGet(() -> Path.of(name + "-report.zip"));
    try {
      OutputFile.ARCHIVE.requireRoom(file);
      try (OutputStream out = Files.newOutputStream(file)) {
        bundle.write(out);
      }
    } catch (IOException unwritable) {
      spec.commandLine().getErr().println(file + " cannot be written: " + unwritable);
      return 1;
    }
    spec.commandLine().getOut().println(file + " tells all that is known of " + bundle.key());
    spec.commandLine().getOut().flush();
    return 0;
  }
}
