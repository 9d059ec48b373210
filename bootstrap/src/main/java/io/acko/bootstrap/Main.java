package io.acko.bootstrap;

import com.google.inject.CreationException;
import io.acko.adapters.cli.command.Commands;
import io.acko.adapters.ui.file.UsageException;
import io.acko.bootstrap.config.SettingOptions;
import io.acko.bootstrap.lifecycle.SystemTimeSource;
import io.acko.bootstrap.wiring.CommandLineModule;
import io.acko.bootstrap.wiring.Injectors;
import io.acko.bootstrap.wiring.OperatorModule;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The entry point of the {@code acko} command. */
@CommandLine.Command(
    name = "acko",
    description = "A Kubernetes operator for Aerospike Community Edition.",
    mixinStandardHelpOptions = true,
    version = "acko " + OperatorModule.VERSION,
    footerHeading = "Examples:%n",
    footer = {
      "  ${COMMAND-NAME} status demo -n data",
      "  ${COMMAND-NAME} plan -f demo.yaml",
      "  ${COMMAND-NAME} explain spec.size"
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:success",
      "1:the command failed",
      "2:invalid argument or setting",
      "3:a required tool or component is missing"
    })
public final class Main implements Callable<Integer> {
  /** Guice's class file reader does not support this JDK and logs long warnings about it. */
  private static final Logger LINE_NUMBERS =
      Logger.getLogger("com.google.inject.internal.util.LineNumbers");

  @CommandLine.Spec private CommandSpec spec = CommandSpec.create();

  private Main() {}

  /** Prints the help, because no command was given. */
  @Override
  public Integer call() {
    spec.commandLine().usage(spec.commandLine().getErr());
    return spec.exitCodeOnInvalidInput();
  }

  public static void main(String[] args) {
    LINE_NUMBERS.setLevel(Level.OFF);
    System.setProperty("guice_bytecode_gen_option", "DISABLED");
    boolean runs = args.length > 0 && args[0].equals("run");
    System.exit((runs ? operatorCommandLine() : commandLine()).execute(args));
  }

  /** Registers only {@code run}, because building the other commands slows startup. */
  private static CommandLine operatorCommandLine() {
    return withCommands(List.of(new RunCommand()));
  }

  static CommandLine commandLine() {
    return commandLine(new CommandLineModule(System.getenv(), System.in, new SystemTimeSource()));
  }

  static CommandLine commandLine(CommandLineModule module) {
    List<Object> commands = new ArrayList<>(Injectors.wire(module, Commands.class).all());
    commands.add(new RunCommand());
    commands.add(new CommandLine.HelpCommand());
    return withCommands(commands);
  }

  private static CommandLine withCommands(List<Object> commands) {
    CommandLine line = new CommandLine(new Main());
    commands.forEach(line::addSubcommand);
    line.setCaseInsensitiveEnumValuesAllowed(true);
    // The help must show "kubectl acko" when running as a kubectl plugin.
    line.setCommandName(System.getProperty("acko.command", line.getCommandName()));
    for (CommandLine command : line.getSubcommands().values()) {
      SettingOptions.declare(command.getCommandSpec());
      command.getCommandSpec().version(line.getCommandSpec().version());
    }
    line.setParameterExceptionHandler(new UsageErrors());
    line.setExecutionExceptionHandler(
        (thrown, command, _) -> {
          Collection<String> why =
              switch (thrown) {
                case UsageException wrong -> List.of(String.valueOf(wrong.getMessage()));
                case CreationException failure -> causes(failure);
                case UncheckedIOException failed -> List.of(String.valueOf(failed.getMessage()));
                default -> throw thrown;
              };
          why.forEach(command.getErr()::println);
          return thrown instanceof UsageException ? 2 : 1;
        });
    return line;
  }

  /** Returns the distinct causes. Guice repeats a cause for every dependent binding. */
  private static SortedSet<String> causes(CreationException failure) {
    SortedSet<String> causes = new TreeSet<>();
    failure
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
