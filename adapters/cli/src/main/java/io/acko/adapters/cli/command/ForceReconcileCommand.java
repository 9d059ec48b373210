package io.acko.adapters.cli.command;

import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;
import picocli.CommandLine.Command;

/** Sets the force-reconcile annotation on a cluster. */
@Command(
    name = "force-reconcile",
    description = "Reconcile a cluster now, even if its circuit breaker is open.")
public final class ForceReconcileCommand extends ClusterCommand {

  public ForceReconcileCommand(CliEnvironment env) {
    super(env);
  }

  @Override
  public Integer call() {
    try (CliServices services = connection.open(env)) {
      ClusterKey key = connection.key(services, name);
      return report(key, services.force().force(key));
    }
  }

  private int report(ClusterKey key, StepOutcome outcome) {
    return switch (outcome) {
      case StepOutcome.Done _, StepOutcome.Unchanged _ -> {
        out().println(key + ": reconcile requested");
        yield 0;
      }
      case StepOutcome.Conflict(String why) -> failed(key, why);
      case StepOutcome.Deferred(String why, var _, _) -> failed(key, why);
      case StepOutcome.Failed(var failure) -> failed(key, failure.message());
    };
  }

  private int failed(ClusterKey key, String why) {
    return fail("Cannot request a reconcile of " + key + ": " + why);
  }
}
