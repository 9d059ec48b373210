package io.acko.adapters.cli.command;

import java.util.Optional;

/**
 * Connects commands to an API server. Without a kubeconfig argument the environment selects the API
 * server.
 */
public interface ClusterConnector {
  /**
   * Opens a connection, which the caller must close.
   *
   * @param context the kubeconfig context; if empty, the current one
   */
  CliServices connect(Optional<String> kubeconfig, Optional<String> context);

  /** Returns whether any API server is configured, reachable or not. */
  boolean isConfigured(Optional<String> kubeconfig);
}
