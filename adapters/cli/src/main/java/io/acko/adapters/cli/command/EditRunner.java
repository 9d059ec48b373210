package io.acko.adapters.cli.command;

import io.acko.adapters.ui.text.TextWriter;
import io.acko.application.usecase.EditResult;
import io.acko.application.usecase.SpecEdit;
import io.acko.domain.spec.ClusterKey;
import java.util.function.ToIntBiFunction;
import picocli.CommandLine;

/** Applies an edit to a cluster's spec and prints the result. */
final class EditRunner {
  private final CliEnvironment env;
  private final ConnectionOptions connection;
  private final CommandLine line;

  EditRunner(CliEnvironment env, ConnectionOptions connection, CommandLine line) {
    this.env = env;
    this.connection = connection;
    this.line = line;
  }

  /** Returns the exit code. */
  int run(String name, SpecEdit edit) {
    return run(name, edit, (_, _) -> 0);
  }

  /** Returns the exit code of {@code afterChange}, which runs only if the spec was changed. */
  int run(String name, SpecEdit edit, ToIntBiFunction<CliServices, ClusterKey> afterChange) {
    try (CliServices services = connection.open(env)) {
      ClusterKey key = connection.key(services, name);
      return switch (services.edit().apply(key, edit)) {
        case EditResult.Done(String message) -> {
          print(key, message);
          yield afterChange.applyAsInt(services, key);
        }
        case EditResult.Unchanged(String why) -> print(key, why);
        case EditResult.Rejected(String why, String fix) -> {
          TextWriter writer = new TextWriter(line.getErr(), env.columns());
          writer.text("", key + " " + why);
          writer.text("  ", "→ " + fix);
          writer.flush();
          yield 1;
        }
      };
    }
  }

  private int print(ClusterKey key, String what) {
    TextWriter writer = new TextWriter(line.getOut(), env.columns());
    writer.text("", key + " " + what);
    writer.flush();
    return 0;
  }
}
