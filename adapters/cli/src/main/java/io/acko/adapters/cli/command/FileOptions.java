package io.acko.adapters.cli.command;

import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.ui.file.InputFiles;
import java.util.List;
import picocli.CommandLine.Option;

/** The option that names the input files. */
final class FileOptions {
  @Option(
      names = {"-f", "--filename"},
      paramLabel = "FILE",
      required = true,
      arity = "1..*",
      description = "YAML or JSON files with one or more documents. Use - for standard input.")
  private List<String> names = List.of();

  List<ParsedResource> read(CliEnvironment env) {
    return InputFiles.read(names, env.input());
  }

  InputFiles readLeniently(CliEnvironment env) {
    return InputFiles.readLeniently(names, env.input());
  }

  String text() {
    return String.join(", ", names);
  }
}
