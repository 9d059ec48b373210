package io.acko.adapters.cli.command;

import io.acko.adapters.cli.importer.ConfImport;
import io.acko.adapters.cli.importer.ConfSource;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.adapters.ui.file.FileOptions;
import io.acko.adapters.ui.file.InputFiles;
import io.acko.adapters.ui.file.UsageException;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.Quantity;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints the AerospikeCluster for the configuration file of an existing server. */
@Command(
    name = "import",
    description = {
      "Print an AerospikeCluster for an existing aerospike.conf.",
      "Reads the files of servers 4.x to 8.x, and explains each change in a comment.",
      "The configuration can also be inside YAML, such as a ConfigMap or the values of a chart."
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {"0:printed", "1:a setting cannot be translated", "2:invalid file or option"})
public final class ImportCommand extends CliCommand {

  private static final double SMALLEST_DEVICE = 128L << 20;
  private static final double LARGEST_DEVICE = 2L << 40;

  @Mixin private FileOptions files = new FileOptions();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the cluster (default: ${DEFAULT-VALUE}).")
  private String name = "aerospike";

  @Option(
      names = "--size",
      paramLabel = "N",
      description =
          "Number of pods (default: the number in the YAML). If the input has no number, "
              + "a single node with one replica gets 1 pod, and any other cluster gets at least "
              + "3.")
  private Optional<Integer> size = Optional.empty();

  @Option(
      names = "--image",
      paramLabel = "IMAGE",
      description = "Server image (default: ${DEFAULT-VALUE}).")
  private String image = "docker.io/library/aerospike:ce-8.2.0.2";

  @Option(
      names = "--device-size",
      paramLabel = "SIZE",
      description = "Size of each old raw device, such as 100Gi.")
  private Optional<String> deviceSize = Optional.empty();

  @Option(
      names = "--server-version",
      paramLabel = "VERSION",
      description = "Version of the old server, such as 4.5, for the defaults that it had.")
  private Optional<String> serverVersion = Optional.empty();

  public ImportCommand(CliEnvironment env) {
    super(env);
  }

  @Override
  public Integer call() {
    ConfImport.Options options =
        new ConfImport.Options(
            name,
            size,
            image,
            deviceSize.map(ImportCommand::bytes),
            serverVersion.map(ImportCommand::version));
    String file = files.one();
    String text = InputFiles.text(file, env.input());
    ConfSource source = ConfSource.of(InputFiles.label(file), text, options);
    return switch (ConfImport.of(source.text(), source.options())) {
      case Reading.Known<ConfImport>(var result) -> print(source, result);
      case Reading.Unknown<ConfImport>(String why) ->
          throw new UsageException(
              source.name()
                  + ": "
                  + why
                  + "; write one setting per line, and replace template variables with their values");
    };
  }

  private static long bytes(String quantity) {
    return Quantity.parse(quantity)
        .map(BigDecimal::doubleValue)
        .filter(bytes -> bytes >= SMALLEST_DEVICE && bytes <= LARGEST_DEVICE)
        .map(Double::longValue)
        .orElseThrow(
            () ->
                new UsageException(
                    "--device-size: '"
                        + quantity
                        + "' is not a size from 128Mi to 2Ti; use a value such as 100Gi"));
  }

  private static ServerVersion version(String text) {
    return ServerVersion.parse(text)
        .flatMap(ServerVersion::minorVersion)
        .filter(version -> version.major() >= ConfImport.OLDEST_MAJOR_VERSION)
        .orElseThrow(
            () ->
                new UsageException(
                    "--server-version: '"
                        + text
                        + "' is not a version from 4.0 on; use a value such as 4.5, as asd --version prints it"));
  }

  private int print(ConfSource source, ConfImport result) {
    List<String> errors =
        result.notes().stream()
            .filter(ConfImport.Note::isError)
            .map(note -> source.name() + ": " + describe(note))
            .toList();
    if (!errors.isEmpty()) {
      errors.forEach(spec.commandLine().getErr()::println);
      return 1;
    }
    source.notes().forEach(note -> out().println("# " + note));
    result.notes().forEach(note -> out().println("# " + describe(note)));
    out().print(YamlCodec.write(result.cluster()).strip());
    out().println();
    return 0;
  }

  private static String describe(ConfImport.Note note) {
    return (note.line() > 0 ? "line " + note.line() + ": " : "") + note.text();
  }
}
