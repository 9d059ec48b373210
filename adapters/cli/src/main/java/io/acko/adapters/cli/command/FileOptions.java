package io.acko.adapters.cli.command;

import io.acko.adapters.crd.yaml.GivenResource;
import io.acko.adapters.ui.file.GivenFiles;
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

  List<GivenResource> read(Surroundings around) {
    return GivenFiles.read(names, around.input());
  }

  GivenFiles look(Surroundings around) {
    return GivenFiles.look(names, around.input());
  }

  String text() {
    return String.join(", ", names);
  }
}
