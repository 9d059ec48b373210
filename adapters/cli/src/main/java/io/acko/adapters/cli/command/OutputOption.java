package io.acko.adapters.cli.command;

import picocli.CommandLine.Option;

/** The option that selects the output format. */
final class OutputOption {
  @Option(
      names = {"-o", "--output"},
      paramLabel = "text|json",
      description = "Output format (default: text).")
  private Format format = Format.TEXT;

  boolean isJson() {
    return format == Format.JSON;
  }

  enum Format {
    TEXT,
    JSON
  }
}
