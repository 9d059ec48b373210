package io.acko.adapters.cli.command;

import io.acko.application.usecase.UnpauseEdit;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Clears {@code spec.paused}. */
@Command(
    name = "resume",
    description = "Resume reconciliation of a paused cluster.",
    mixinStandardHelpOptions = true)
public final class ResumeCommand implements Callable<Integer> {
  private final CliEnvironment env;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "NAME", description = "Name of the AerospikeCluster.")
  private String name = "";

  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  public ResumeCommand(CliEnvironment env) {
    this.env = env;
  }

  @Override
  public Integer call() {
    return new EditRunner(env, connection, spec.commandLine()).run(name, new UnpauseEdit());
  }
}
