package io.acko.adapters.cli.command;

import io.acko.adapters.cli.install.AlertsCommand;
import io.acko.adapters.cli.install.CrdsCommand;
import io.acko.adapters.cli.install.DashboardCommand;
import io.acko.adapters.cli.install.Installer;
import io.acko.adapters.cli.install.RbacCommand;
import io.acko.adapters.cli.install.WebhookCommand;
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
    return new Commands(
        List.of(
            new StatusCommand(env),
            new ExplainCommand(env),
            new ValidateCommand(env),
            new PlanCommand(env),
            new RenderCommand(env),
            new RestartCommand(env),
            new PauseCommand(env),
            new ResumeCommand(env),
            new ForceReconcileCommand(env),
            new BackupCommand(env),
            new RestoreCommand(env),
            new SupportBundleCommand(env),
            simulate.orElseGet(MissingSimulatorCommand::new),
            new CrdsCommand(),
            new RbacCommand(installer),
            new WebhookCommand(installer),
            new AlertsCommand(installer),
            new DashboardCommand(installer),
            new CompletionCommand(),
            new CompleteCommand()));
  }
}
