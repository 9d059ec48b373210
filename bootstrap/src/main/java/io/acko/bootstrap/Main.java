package io.acko.bootstrap;

import com.google.inject.CreationException;
import com.google.inject.Module;
import com.google.inject.spi.Message;
import io.acko.adapters.cli.command.Commands;
import io.acko.adapters.pod.agent.AgentInstaller;
import io.acko.adapters.ui.file.UsageException;
import io.acko.adapters.ui.text.TerminalWriter;
import io.acko.adapters.wiring.Injectors;
import io.acko.bootstrap.config.SettingOptions;
import io.acko.bootstrap.lifecycle.SystemTimeSource;
import io.acko.bootstrap.wiring.CommandLineModule;
import io.acko.bootstrap.wiring.OperatorModule;
import io.acko.domain.api.PublicApi;
import io.acko.domain.backup.job.JobStep;
import io.acko.domain.manifest.AgentRuntime;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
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
@PublicApi(only = "run")
public final class Main implements Callable<Integer> {

  /** Controls Guice's class generation, which costs a short command more time than it saves. */
  static final String GUICE_CLASS_GENERATION = "guice_bytecode_gen_option";

  @CommandLine.Spec private CommandSpec spec = CommandSpec.create();

  private Main() {}

  /** Prints the help, because no command was given. */
  @Override
  public Integer call() {
    spec.commandLine().usage(spec.commandLine().getErr());
    return spec.exitCodeOnInvalidInput();
  }

  /** Runs the command and exits with its exit code. */
  public static void main(String[] args) {
    System.setProperty(GUICE_CLASS_GENERATION, "DISABLED");
    System.exit(run(args));
  }

  /**
   * Runs an {@code acko} command, with your own adapters in the operator. Call it from your {@code
   * main}, as in {@code System.exit(Main.run(args, new MyModule()))}.
   *
   * @param overrides Guice modules whose bindings replace those of the operator that {@code run}
   *     starts. They can inject a replaced adapter with {@link io.acko.adapters.wiring.BuiltIn}.
   *     The other commands use the built-in adapters, and print a warning about that.
   * @return the exit code
   */
  public static int run(String[] args, Module... overrides) {
    // The Job of every backup calls this command twice. To start quickly, the command uses neither
    // picocli nor Guice.
    if (args.length == 2 && args[0].equals(JobStep.COMMAND)) {
      return JobStepCommand.run(args[1], System.getenv(), new SystemTimeSource().now(), System.err);
    }
    // Every database pod waits for this command.
    if (args.length == 2 && args[0].equals(AgentRuntime.INSTALL_COMMAND)) {
      return AgentInstaller.run(Path.of(args[1]), System.err);
    }
    boolean startsOperator = args.length > 0 && args[0].equals("run");
    if (!startsOperator && overrides.length > 0) {
      System.err.println(
          "warning: only the command 'run' uses your Guice modules; this command uses the built-in adapters");
    }
    // Building the other commands would slow the operator's startup.
    if (startsOperator) {
      return withCommands(List.of(new RunCommand(List.of(overrides)))).execute(args);
    }
    return commandLine(processModule(), args).execute(args);
  }

  static CommandLine commandLine() {
    return commandLine(processModule());
  }

  /** Returns a command line that can execute these arguments, or any if there are none. */
  static CommandLine commandLine(CommandLineModule module, String... args) {
    List<Object> commands = new ArrayList<>(Injectors.wire(module, Commands.class).all());
    commands.add(new RunCommand(List.of()));
    commands.add(new CommandLine.HelpCommand());
    return withCommands(NeededCommands.of(commands, List.of(args)));
  }

  private static CommandLineModule processModule() {
    return new CommandLineModule(System.getenv(), System.in, new SystemTimeSource());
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
    line.setExecutionStrategy(Main::execute);
    line.setExecutionExceptionHandler((thrown, command, _) -> report(thrown, command));
    return line;
  }

  /**
   * Runs the command with writers that escape control characters in its output. The help is not
   * escaped, because it is our own text and has colors.
   */
  private static int execute(CommandLine.ParseResult parsed) {
    Integer helpExitCode = CommandLine.executeHelpRequest(parsed);
    if (helpExitCode != null) {
      return helpExitCode;
    }
    if (parsed.hasSubcommand()) {
      CommandLine command = parsed.subcommand().commandSpec().commandLine();
      command.setOut(TerminalWriter.of(command.getOut()));
      command.setErr(TerminalWriter.of(command.getErr()));
    }
    return new CommandLine.RunLast().execute(parsed);
  }

  /** Prints why a command failed, and returns its exit code. */
  private static int report(Exception thrown, CommandLine command) {
    TerminalWriter err = TerminalWriter.of(command.getErr());
    switch (thrown) {
      case UsageException wrong -> String.valueOf(wrong.getMessage()).lines().forEach(err::println);
      case CreationException failure -> causes(failure).forEach(err::println);
      case UncheckedIOException failed -> err.println(failed.getMessage());
      default -> thrown.printStackTrace(err);
    }
    return thrown instanceof UsageException ? 2 : 1;
  }

  /**
   * Returns the lines to print when Guice could not create the components. An error without an
   * underlying exception is a mistake in the bindings, so Guice's full report is returned.
   * Otherwise each exception message is returned once, because Guice repeats it for every dependent
   * binding.
   */
  private static Collection<String> causes(CreationException failure) {
    SortedSet<String> causes = new TreeSet<>();
    for (Message message : failure.getErrorMessages()) {
      Throwable cause = message.getCause();
      if (cause == null) {
        return String.valueOf(failure.getMessage()).lines().toList();
      }
      causes.add(Objects.requireNonNullElse(cause.getMessage(), message.getMessage()));
    }
    return causes;
  }
}
