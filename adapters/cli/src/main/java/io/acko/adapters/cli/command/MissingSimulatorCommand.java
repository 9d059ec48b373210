package io.acko.adapters.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** Replaces {@code acko simulate} in the operator image, which has no simulator. */
@Command(name = "simulate", hidden = true)
final class MissingSimulatorCommand implements Callable<Integer> {
  static final String MESSAGE = "the operator image has no simulator; use the acko CLI archive";
  static final int EXIT_CODE = 3;

  @Spec private CommandSpec spec = CommandSpec.create();

  @SuppressWarnings("unused") // Lets picocli accept any arguments.
  @Unmatched
  private List<String> arguments = new ArrayList<>();

  @Override
  public Integer call() {
    spec.commandLine().getErr().println(MESSAGE);
    return EXIT_CODE;
  }
}
