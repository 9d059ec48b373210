package io.acko.adapters.cli.command;

import io.acko.adapters.cli.output.ProgressPrinter;
import io.acko.application.usecase.RestartEdit;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Requests a rolling restart by adding an operation to the spec. */
@Command(
    name = "restart",
    description = {
      "Restart a cluster's pods one at a time, with safety checks.",
      "Use --wait or acko status --watch to follow the progress. Fails if another operation is in progress."
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:requested; with --wait, the pods are restarted and the cluster is stable",
      "1:rejected, failed or cancelled, or the cluster was deleted or cannot be read",
      "2:invalid option",
      "4:blocked by a safety check, a pause or the circuit breaker; still requested",
      "5:not finished within --timeout; still requested"
    })
public final class RestartCommand extends ClusterCommand {
  /**
   * The time in an operation ID. With the prefix {@code cli-}, an ID has 19 of the 20 allowed
   * characters.
   */
  private static final DateTimeFormatter ID =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

  @Option(
      names = "--pod",
      paramLabel = "POD",
      description = "Pod to restart. Repeatable (default: all pods).")
  private List<String> pods = List.of();

  @Option(
      names = "--refill",
      description =
          "Empty each pod's storage and refill it from the other replicas, so that the restart brings no deleted records back.")
  private boolean refill;

  @Mixin private WaitOptions wait = new WaitOptions();

  public RestartCommand(CliEnvironment env) {
    super(env);
  }

  @Override
  public Integer call() {
    String id = "cli-" + ID.format(env.time().now());
    Optional<Duration> limit = wait.timeout();
    return edit(
        new RestartEdit(id, pods, refill),
        (services, key) -> wait.isRequested() ? await(services, key, id, limit) : 0);
  }

  private int await(CliServices services, ClusterKey key, String id, Optional<Duration> limit) {
    ResourceWatcher.Result result =
        new RestartWaiter(id, new ProgressPrinter(out(), env.isTerminal()))
            .await(new ResourceWatcher(() -> services.reader().stored(key), env.time()), limit);
    result.print(key, spec.commandLine(), env.columns());
    return result.exitCode();
  }
}
