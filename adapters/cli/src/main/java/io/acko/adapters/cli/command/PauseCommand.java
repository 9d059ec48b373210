package io.acko.adapters.cli.command;

import io.acko.application.usecase.PauseEdit;
import picocli.CommandLine.Command;

/** Sets {@code spec.paused}. */
@Command(name = "pause", description = "Pause reconciliation of a cluster. Its pods keep running.")
public final class PauseCommand extends ClusterCommand {

  public PauseCommand(CliEnvironment env) {
    super(env);
  }

  @Override
  public Integer call() {
    return edit(new PauseEdit());
  }
}
