package io.acko.adapters.cli.command;

import io.acko.domain.spec.ClusterKey;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that select the API server and the namespace. */
final class ConnectionOptions {
  @Option(
      names = {"-n", "--namespace"},
      paramLabel = "NAMESPACE",
      description = "Namespace of the cluster (default: from the kubeconfig context).")
  private String namespace = "";

  @Option(
      names = "--kubeconfig",
      paramLabel = "FILE",
      description =
          "Kubeconfig file (default: ACKO_KUBECONFIG, KUBECONFIG, ~/.kube/config, then "
              + "the pod's service account).")
  private String kubeconfig = "";

  /** Opens a connection, which the caller must close. */
  CliServices open(CliEnvironment env) {
    return env.connector().connect(kubeconfig());
  }

  /** Returns whether any API server is configured, reachable or not. */
  boolean isConfigured(CliEnvironment env) {
    return env.connector().isConfigured(kubeconfig());
  }

  ClusterKey key(CliServices services, String name) {
    return new ClusterKey(namespace(services), name);
  }

  String namespace(CliServices services) {
    return namespace.isEmpty() ? services.namespace() : namespace;
  }

  String namespaceOr(String fallback) {
    return namespace.isEmpty() ? fallback : namespace;
  }

  private Optional<String> kubeconfig() {
    return kubeconfig.isEmpty() ? Optional.empty() : Optional.of(kubeconfig);
  }
}
