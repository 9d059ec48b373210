package io.acko.adapters.cli.command;

import io.acko.adapters.cli.install.InstallCommands;
import io.acko.adapters.cli.install.Installer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * The picocli commands of the CLI.
 *
 * @param all in the order in which the help lists them
 */
public record Commands(List<Callable<Integer>> all) {
  /**
   * Creates the commands.
   *
   * @param simulate the simulation adapter's command; empty if this distribution has none
   */
  public static Commands create(
      CliEnvironment env, Installer installer, Optional<Callable<Integer>> simulate) {
    List<Callable<Integer>> all = new ArrayList<>();
    all.add(new StatusCommand(env));
    all.add(new ExplainCommand(env));
    all.add(new ValidateCommand(env));
    all.add(new ImportCommand(env));
    all.add(new PlanCommand(env));
    all.add(new RenderCommand(env));
    all.add(new RestartCommand(env));
    all.add(new PauseCommand(env));
    all.add(new ResumeCommand(env));
    all.add(new ForceReconcileCommand(env));
    all.add(new BackupCommand(env));
    all.add(new RestoreCommand(env));
    all.add(new SupportBundleCommand(env));
    all.add(simulate.orElseGet(MissingSimulatorCommand::new));
    all.addAll(new InstallCommands(installer).all());
    all.add(new CompletionCommand());
    all.add(new CompleteCommand());
    return new Commands(List.copyOf(all));
  }
}
