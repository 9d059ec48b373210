package io.acko.adapters.cli.command;

import io.acko.adapters.ui.text.TextWriter;
import io.acko.application.usecase.EditResult;
import io.acko.application.usecase.SpecEdit;
import io.acko.domain.spec.ClusterKey;
import picocli.CommandLine;

/** Puts a wish into a cluster's resource and tells what came of it. */
final class EditRunner {
  private final CliEnvironment around;
  private final ConnectionOptions connection;
  private final CommandLine line;

  EditRunner(CliEnvironment around, ConnectionOptions connection, CommandLine line) {
    this.around = around;
    this.connection = connection;
    this.line = line;
  }

  /** The exit code. */
  int ask(String name, SpecEdit wish) {
    try (CliServices tool = connection.open(around)) {
      ClusterKey key = connection.key(tool, name);
      return switch (tool.ask().ask(key, wish)) {
        case EditResult.Done(String told) -> say(key, told);
        case EditResult.Already(String why) -> say(key, why);
        case EditResult.Refused(String why, String fix) -> {
          TextWriter paper = new TextWriter(line.getErr(), around.columns());
          paper.text("", key + " " + why);
          paper.text("  ", "→ " + fix);
          paper.flush();
          yield 1;
        }
      };
    }
  }

  private int say(ClusterKey key, String what) {
    TextWriter paper = new TextWriter(line.getOut(), around.columns());
    paper.text("", key + " " + what);
    paper.flush();
    return 0;
  }
}
