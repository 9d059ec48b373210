package io.acko.bootstrap;

import com.google.inject.CreationException;
import io.acko.adapters.cli.command.Commands;
import io.acko.adapters.ui.file.UsageException;
import io.acko.bootstrap.config.InvalidSettingException;
import io.acko.bootstrap.config.SettingOptions;
import io.acko.bootstrap.lifecycle.SystemTimeSource;
import io.acko.bootstrap.wiring.CommandLineModule;
import io.acko.bootstrap.wiring.Injectors;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;

/** The command {@code acko}. */
@CommandLine.Command(
    name = "acko",
    description = "An operator for Aerospike Community Edition.",
    mixinStandardHelpOptions = true,
    version = "acko 0.1.0-SNAPSHOT",
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:it went as asked",
      "1:it was tried and failed",
      "2:the command line or a setting is wrong",
      "3:something it needs is missing on this machine"
    })
public final class Main {
  /** Reads class files to name lines in errors, cannot read this JDK's, and says so at length. */
  private static final Logger LINE_NUMBERS =
      Logger.getLogger("com.google.inject.internal.util.LineNumbers");

  private Main() {}

  public static void main(String[] args) {
    LINE_NUMBERS.setLevel(Level.OFF);
    System.setProperty("guice_bytecode_gen_option", "DISABLED");
    boolean runs = args.length > 0 && args[0].equals("run");
    System.exit((runs ? ofTheOperator() : commandLine()).execute(args));
  }

  /** To read the options of all other commands would only hold its start up. */
  private static CommandLine ofTheOperator() {
    return withCommands(List.of(new RunCommand()));
  }

  static CommandLine commandLine() {
    return commandLine(new CommandLineModule(System.getenv(), System.in, new SystemTimeSource()));
  }

  static CommandLine commandLine(CommandLineModule module) {
    List<Object> commands = new ArrayList<>(List.of(new RunCommand()));
    commands.addAll(Injectors.wire(module, Commands.class).all());
    return withCommands(commands);
  }

  private static CommandLine withCommands(List<Object> commands) {
    CommandLine line = new CommandLine(new Main());
    commands.forEach(line::addSubcommand);
    line.setCaseInsensitiveEnumValuesAllowed(true);
    // As a plugin it is typed otherwise, and its help has to say what to type.
    line.setCommandName(System.getProperty("acko.command", line.getCommandName()));
    line.getSubcommands()
        .values()
        .forEach(command -> SettingOptions.declare(command.getCommandSpec()));
    line.setExecutionExceptionHandler(
        (thrown, command, _) -> {
          Collection<String> why =
              switch (thrown) {
                case InvalidSettingException wrong -> List.of(String.valueOf(wrong.getMessage()));
                case UsageException wrong -> List.of(String.valueOf(wrong.getMessage()));
                case CreationException unwired -> causes(unwired);
                case UncheckedIOException failed -> List.of(String.valueOf(failed.getMessage()));
                default -> throw thrown;
              };
          why.forEach(command.getErr()::println);
          return thrown instanceof InvalidSettingException || thrown instanceof UsageException
              ? 2
              : 1;
        });
    return line;
  }

  /** Why it could not be wired, once each: the injector tells it for everything that needs it. */
  private static SortedSet<String> causes(CreationException unwired) {
    SortedSet<String> causes = new TreeSet<>();
    unwired
        .getErrorMessages()
        .forEach(
            message ->
                causes.add(
                    Optional.ofNullable(message.getCause())
                        .map(Throwable::getMessage)
                        .orElse(message.getMessage())));
    return causes;
  }
}
