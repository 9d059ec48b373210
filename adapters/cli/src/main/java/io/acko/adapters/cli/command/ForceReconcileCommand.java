package io.acko.adapters.cli.command;

import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Sets the force-reconcile annotation on a cluster. */
@Command(
    name = "force-reconcile",
    description = "Reconcile a cluster now, even if its circuit breaker is open.",
    mixinStandardHelpOptions = true)
public final class ForceReconcileCommand implements Callable<Integer> {
  private final CliEnvironment env;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "NAME", description = "Name of the AerospikeCluster.")
  private String name = "";

  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  public ForceReconcileCommand(CliEnvironment env) {
    this.env = env;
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
        spec.commandLine().getOut().println(key + ": reconcile requested");
        yield 0;
      }
      case StepOutcome.Conflict(String why) -> failed(key, why);
      case StepOutcome.Deferred(String why, var _, _) -> failed(key, why);
      case StepOutcome.Failed(var failure) -> failed(key, failure.message());
    };
  }

  private int failed(ClusterKey key, String why) {
    spec.commandLine().getErr().println("Cannot request a reconcile of " + key + ": " + why);
    return 1;
  }
}
