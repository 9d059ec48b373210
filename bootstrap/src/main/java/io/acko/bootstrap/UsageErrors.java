package io.acko.bootstrap;

import io.acko.adapters.ui.text.SpellingSuggestions;
import io.acko.adapters.ui.text.TerminalWriter;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Reports invalid arguments in two lines. The default handler of picocli prints the whole help
 * after the error, so the error is easy to miss.
 */
final class UsageErrors implements IParameterExceptionHandler {
  @Override
  public int handleParseException(ParameterException error, String[] arguments) {
    CommandSpec command = error.getCommandLine().getCommandSpec();
    PrintWriter err = TerminalWriter.of(error.getCommandLine().getErr());
    err.println(describe(error, command));
    err.println("For usage, run: " + command.qualifiedName() + " --help");
    err.flush();
    return command.exitCodeOnInvalidInput();
  }

  private static String describe(ParameterException error, CommandSpec command) {
    if (error instanceof UnmatchedArgumentException unmatched) {
      return unknown(unmatched.getUnmatched().getFirst(), command);
    }
    ArgSpec argument = error.getArgSpec();
    if (argument != null && error.getValue() != null && argument.auxiliaryTypes()[0].isEnum()) {
      return Stream.of(argument.auxiliaryTypes()[0].getEnumConstants())
          .map(constant -> constant.toString().toLowerCase(Locale.ROOT))
          .collect(
              Collectors.joining(
                  ", ",
                  "invalid value '"
                      + error.getValue()
                      + (argument instanceof OptionSpec option
                          ? "' for " + option.longestName()
                          : "'")
                      + "; use one of: ",
                  ""));
    }
    return String.valueOf(error.getMessage());
  }

  private static String unknown(String word, CommandSpec command) {
    List<String> known = new ArrayList<>(command.subcommands().keySet());
    command.options().forEach(option -> known.add(option.longestName()));
    String what =
        word.startsWith("-")
            ? "unknown option"
            : command.subcommands().isEmpty() ? "unexpected argument" : "unknown command";
    String name = word.split("=", 2)[0];
    return what + " '" + name + "'" + SpellingSuggestions.hint(name, known);
  }
}
