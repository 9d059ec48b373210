package io.acko.adapters.cli.command;

import io.acko.application.usecase.PauseEdit;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Sets {@code spec.paused}. */
@Command(
    name = "pause",
    description = "Pause reconciliation of a cluster. Its pods keep running.",
    mixinStandardHelpOptions = true)
public final class PauseCommand implements Callable<Integer> {
  private final CliEnvironment env;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "NAME", description = "Name of the AerospikeCluster.")
  private String name = "";

  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  public PauseCommand(CliEnvironment env) {
    this.env = env;
  }

  @Override
  public Integer call() {
    return new EditRunner(env, connection, spec.commandLine()).run(name, new PauseEdit());
  }
}
