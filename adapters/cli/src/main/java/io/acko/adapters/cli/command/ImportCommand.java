package io.acko.adapters.cli.command;

import io.acko.adapters.cli.importer.ConfImport;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.adapters.ui.file.InputFiles;
import io.acko.adapters.ui.file.UsageException;
import io.acko.domain.failure.Reading;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the AerospikeCluster for the configuration file of an existing server. */
@Command(
    name = "import",
    description = {
      "Print an AerospikeCluster for an existing aerospike.conf.",
      "Reads the files of servers 4.x to 8.x, and explains each change in a comment."
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {"0:printed", "1:a setting cannot be translated", "2:invalid file or option"})
public final class ImportCommand extends CliCommand {

  @Parameters(paramLabel = "FILE", description = "The aerospike.conf, or - for standard input.")
  private String file = "";

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the cluster (default: ${DEFAULT-VALUE}).")
  private String name = "aerospike";

  @Option(
      names = "--size",
      paramLabel = "N",
      description = "Number of pods (default: ${DEFAULT-VALUE}).")
  private int size = 3;

  @Option(
      names = "--image",
      paramLabel = "IMAGE",
      description = "Server image (default: ${DEFAULT-VALUE}).")
  private String image = "aerospike:ce-8.1.2.5";

  @Option(
      names = "--device-size",
      paramLabel = "SIZE",
      description = "Size of the PVC for each raw device, such as 100Gi.")
  private Optional<String> deviceSize = Optional.empty();

  public ImportCommand(CliEnvironment env) {
    super(env);
  }

  @Override
  public Integer call() {
    String text = InputFiles.text(file, env.input());
    return switch (ConfImport.of(text, new ConfImport.Options(name, size, image, deviceSize))) {
      case Reading.Known<ConfImport>(var result) -> print(result);
      case Reading.Unknown<ConfImport>(String why) ->
          throw new UsageException(
              file
                  + ": "
                  + why
                  + "; write one setting per line, and replace template variables with their values");
    };
  }

  private int print(ConfImport result) {
    List<String> errors =
        result.notes().stream()
            .filter(ConfImport.Note::isError)
            .map(note -> file + ": " + describe(note))
            .toList();
    if (!errors.isEmpty()) {
      return fail(String.join(System.lineSeparator(), errors));
    }
    result.notes().forEach(note -> out().println("# " + describe(note)));
    out().println(YamlCodec.write(result.cluster()).strip());
    return 0;
  }

  private static String describe(ConfImport.Note note) {
    return (note.line() > 0 ? "line " + note.line() + ": " : "") + note.text();
  }
}
