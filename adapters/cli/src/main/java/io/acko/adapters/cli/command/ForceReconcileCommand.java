package io.acko.adapters.cli.command;

import io.acko.adapters.cli.output.ProgressPrinter;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Sets the force-reconcile annotation on a cluster, and waits for the result of the retry. */
@Command(
    name = "force-reconcile",
    description = {
      "Reconcile a cluster now, even if its circuit breaker is open.",
      "Resets the circuit breaker, waits for the result of the retry and prints it."
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:the retry did not fail; the change may still be in progress",
      "1:the retry failed, or the cluster was deleted or cannot be read or annotated",
      "2:invalid option",
      "4:the cluster is paused, or a safety check blocks the change",
      "5:no result within --timeout, for example because the operator is not running"
    })
public final class ForceReconcileCommand extends ClusterCommand {
  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      description = "Longest time to wait, such as 90s or 10m (default: 1m).")
  private String timeout = "1m";

  public ForceReconcileCommand(CliEnvironment env) {
    super(env);
  }

  @Override
  public Integer call() {
    Duration limit = WaitOptions.duration(timeout);
    try (CliServices services = connection.open(env)) {
      return force(services, connection.key(services, name), limit);
    }
  }

  private int force(CliServices services, ClusterKey key, Duration limit) {
    return switch (services.force().force(key, env.time().now())) {
      case StepOutcome.Done _, StepOutcome.Unchanged _ -> await(services, key, limit);
      case StepOutcome.Conflict(String why) -> failed(key, why);
      case StepOutcome.Deferred(String why, var _, _) -> failed(key, why);
      case StepOutcome.Failed(var failure) -> failed(key, failure.message());
    };
  }

  private int await(CliServices services, ClusterKey key, Duration limit) {
    ResourceWatcher.Result result =
        new ForceRetryWaiter(new ProgressPrinter(out(), env.isTerminal()), env.time())
            .await(new ResourceWatcher(() -> services.reader().stored(key), env.time()), limit);
    result.print(key, spec.commandLine(), env.columns());
    return result.exitCode();
  }

  private int failed(ClusterKey key, String why) {
    return fail("Cannot request a reconcile of " + key + ": " + why);
  }
}
