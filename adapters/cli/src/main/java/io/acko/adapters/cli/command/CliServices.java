package io.acko.adapters.cli.command;

import io.acko.application.port.kubernetes.ClusterReader;
import io.acko.application.usecase.EditCluster;
import io.acko.application.usecase.ForceRetry;
import io.acko.application.usecase.PlanCluster;

/**
 * The use cases that a command can run over one connection to an API server.
 *
 * @param force resets the circuit breaker
 * @param edit edits the spec
 * @param plan previews a spec change
 * @param reader reads the stored resource and its events
 * @param namespace the default namespace of the kubeconfig context
 * @param disconnect closes the connection
 */
public record CliServices(
    ForceRetry force,
    EditCluster edit,
    PlanCluster plan,
    ClusterReader reader,
    String namespace,
    Runnable disconnect)
    implements AutoCloseable {
  @Override
  public void close() {
    disconnect.run();
  }
}
