package io.acko.adapters.cli.command;

import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.ui.file.InputFiles;
import java.util.List;
import picocli.CommandLine.Option;

/** Which files a command reads. */
final class FileOptions {
  @Option(
      names = {"-f", "--filename"},
      paramLabel = "FILE",
      required = true,
      arity = "1..*",
      description = "Files of one or more YAML or JSON documents; - is the standard input.")
  private List<String> names = List.of();

  List<ParsedResource> read(CliEnvironment around) {
    return InputFiles.read(names, around.input());
  }

  InputFiles look(CliEnvironment around) {
    return InputFiles.look(names, around.input());
  }

  String text() {
    return String.join(", ", names);
  }
}
