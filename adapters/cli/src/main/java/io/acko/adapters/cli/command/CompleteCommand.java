package io.acko.adapters.cli.command;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements completion for kubectl, which calls {@code kubectl_complete-acko} with the arguments
 * typed so far. kubectl expects one candidate per line, and then a directive: a code of its
 * command-line library, Cobra, that controls what else the shell offers.
 */
@Command(
    name = CompleteCommand.NAME,
    hidden = true,
    description = "Complete the last argument, in the format that kubectl expects.")
public final class CompleteCommand implements Callable<Integer> {
  static final String NAME = "__complete";

  /** The Cobra directive that lets the shell complete file names. */
  private static final String FILES = ":0";

  private static final String NO_FILES = ":4";

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "WORD", description = "The arguments typed so far.")
  private List<String> words = new ArrayList<>();

  @Override
  public Integer call() {
    List<String> typed = words.isEmpty() ? List.of("") : words;
    String last = typed.getLast();
    List<CharSequence> ends = new ArrayList<>();
    AutoComplete.complete(
        spec.root(),
        typed.toArray(String[]::new),
        typed.size() - 1,
        last.length(),
        last.length(),
        ends);
    List<String> offered =
        ends.stream()
            .map(end -> last + end)
            .filter(word -> !word.equals(NAME))
            .filter(word -> word.startsWith("-") == last.startsWith("-"))
            .distinct()
            .sorted()
            .toList();
    PrintWriter out = spec.commandLine().getOut();
    offered.forEach(out::println);
    out.println(offered.isEmpty() ? FILES : NO_FILES);
    out.flush();
    return 0;
  }
}
