package io.acko.adapters.cli.command;

import picocli.CommandLine.Option;

/** The option that selects the output format. */
final class OutputOption {
  @Option(
      names = {"-o", "--output"},
      paramLabel = "text|wide|json",
      description =
          "Output format (default: text). For acko status, wide adds hashes, node IDs, conditions and events.")
  private Format format = Format.TEXT;

  boolean isJson() {
    return format == Format.JSON;
  }

  boolean isWide() {
    return format == Format.WIDE;
  }

  enum Format {
    TEXT,
    WIDE,
    JSON
  }
}
