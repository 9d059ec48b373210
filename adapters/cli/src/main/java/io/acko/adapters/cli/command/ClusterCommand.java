package io.acko.adapters.cli.command;

import io.acko.application.usecase.EditResult;
import io.acko.application.usecase.SpecEdit;
import io.acko.domain.spec.ClusterKey;
import java.util.function.ToIntBiFunction;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A subcommand that acts on one live cluster. */
abstract class ClusterCommand extends CliCommand {
  @Parameters(paramLabel = "NAME", description = "Name of the AerospikeCluster.")
  String name = "";

  @Mixin ConnectionOptions connection = new ConnectionOptions();

  ClusterCommand(CliEnvironment env) {
    super(env);
  }

  /** Applies an edit to the spec, prints the result and returns the exit code. */
  int edit(SpecEdit edit) {
    return edit(edit, (_, _) -> 0);
  }

  /**
   * Like {@link #edit(SpecEdit)}, but if the spec was changed, also runs {@code afterChange} and
   * returns its exit code.
   */
  int edit(SpecEdit edit, ToIntBiFunction<CliServices, ClusterKey> afterChange) {
    try (CliServices services = connection.open(env)) {
      ClusterKey key = connection.key(services, name);
      return switch (services.edit().apply(key, edit)) {
        case EditResult.Done(String message) -> {
          writer().text("", key + " " + message);
          yield afterChange.applyAsInt(services, key);
        }
        case EditResult.Unchanged(String why) -> {
          writer().text("", key + " " + why);
          yield 0;
        }
        case EditResult.Rejected(String why, String fix) -> {
          errors().text("", key + " " + why);
          errors().text("  ", "→ " + fix);
          yield 1;
        }
      };
    }
  }
}
