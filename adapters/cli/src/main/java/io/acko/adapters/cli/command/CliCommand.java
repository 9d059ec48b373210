package io.acko.adapters.cli.command;

import io.acko.adapters.crd.yaml.PrettyJson;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.json.JsonValue;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A subcommand with the standard help options. It returns its exit code. */
@Command(mixinStandardHelpOptions = true)
abstract class CliCommand implements Callable<Integer> {
  final CliEnvironment env;

  @Spec CommandSpec spec = CommandSpec.create();

  CliCommand(CliEnvironment env) {
    this.env = env;
  }

  PrintWriter out() {
    return spec.commandLine().getOut();
  }

  void printJson(JsonValue document) {
    out().print(PrettyJson.write(document));
    out().println();
  }

  TextWriter writer() {
    return new TextWriter(out(), env.columns());
  }

  TextWriter errors() {
    return new TextWriter(spec.commandLine().getErr(), env.columns());
  }

  /** Prints an error, and returns the exit code of a failed command. */
  int fail(String message) {
    spec.commandLine().getErr().println(message);
    return 1;
  }
}
