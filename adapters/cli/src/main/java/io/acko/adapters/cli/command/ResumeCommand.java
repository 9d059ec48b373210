package io.acko.adapters.cli.command;

import io.acko.application.usecase.UnpauseEdit;
import picocli.CommandLine.Command;

/** Clears {@code spec.paused}. */
@Command(name = "resume", description = "Resume reconciliation of a paused cluster.")
public final class ResumeCommand extends ClusterCommand {

  public ResumeCommand(CliEnvironment env) {
    super(env);
  }

  @Override
  public Integer call() {
    return edit(new UnpauseEdit());
  }
}
