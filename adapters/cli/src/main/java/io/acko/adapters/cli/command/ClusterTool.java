package io.acko.adapters.cli.command;

import io.acko.application.plan.PlanCluster;
import io.acko.application.port.ClusterRecords;
import io.acko.application.request.AskCluster;
import io.acko.application.retry.ForceRetry;

/**
 * The use cases that a command can run over one connection to an API server.
 *
 * @param force resets the circuit breaker
 * @param ask edits the spec
 * @param plan previews a spec change
 * @param records reads the stored resource and its events
 * @param namespace the default namespace of the kubeconfig context
 * @param disconnect closes the connection
 */
public record ClusterTool(
    ForceRetry force,
    AskCluster ask,
    PlanCluster plan,
    ClusterRecords records,
    String namespace,
    Runnable disconnect)
    implements AutoCloseable {
  @Override
  public void close() {
    disconnect.run();
  }
}
