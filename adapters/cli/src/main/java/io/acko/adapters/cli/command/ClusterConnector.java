package io.acko.adapters.cli.command;

import java.util.Optional;

/** Connects commands to an API server. Without a kubeconfig argument the environment decides. */
public interface ClusterConnector {
  /** Opens a connection, which the caller must close. */
  CliServices connect(Optional<String> kubeconfig);

  /** Returns whether any API server is configured, reachable or not. */
  boolean isConfigured(Optional<String> kubeconfig);
}
