package io.acko.bootstrap;

import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Spares picocli the commands that a call does not use. It inspects every field of every command
 * that it is given, which takes longer than a short command itself.
 */
final class NeededCommands {
  /** The commands that print the descriptions or the options of all commands. */
  private static final Set<String> DESCRIBE_ALL = Set.of("help", "completion");

  private NeededCommands() {}

  /**
   * Replaces each command that the arguments do not name by its bare name, which is all that the
   * completion of a name needs. The help of {@code acko} itself gets the commands unchanged.
   */
  static List<Object> of(List<Object> commands, List<String> args) {
    String first = args.isEmpty() ? "" : args.getFirst();
    boolean namesCommand = commands.stream().anyMatch(one -> about(one).name().equals(first));
    if (!args.equals(List.of("--version")) && (!namesCommand || DESCRIBE_ALL.contains(first))) {
      return commands;
    }
    return commands.stream()
        .map(one -> args.contains(about(one).name()) ? one : nameOnly(about(one)))
        .toList();
  }

  private static Command about(Object command) {
    return command.getClass().getAnnotation(Command.class);
  }

  private static Object nameOnly(Command command) {
    CommandSpec spec = CommandSpec.create().name(command.name()).aliases(command.aliases());
    spec.usageMessage().hidden(command.hidden());
    return spec;
  }
}
