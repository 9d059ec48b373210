package io.acko.adapters.cli.command;

import io.acko.adapters.ui.file.UsageException;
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
      description = "Kubeconfig file (default: ACKO_KUBECONFIG, then the same as kubectl).")
  private String kubeconfig = "";

  @Option(
      names = "--context",
      paramLabel = "NAME",
      description = "Kubeconfig context (default: the current context).")
  private Optional<String> context = Optional.empty();

  /** Opens a connection, which the caller must close. */
  CliServices open(CliEnvironment env) {
    return env.connector().connect(kubeconfig(), context);
  }

  /** Returns whether any API server is configured, reachable or not. */
  boolean isConfigured(CliEnvironment env) {
    return context.isPresent() || env.connector().isConfigured(kubeconfig());
  }

  ClusterKey key(CliServices services, String name) {
    if (name.contains("/")) {
      throw new UsageException(
          "'" + name + "' is not a cluster name; specify only the name, and the namespace with -n");
    }
    return new ClusterKey(namespace(services), name);
  }

  String namespace(CliServices services) {
    return namespace.isEmpty() ? services.namespace() : namespace;
  }

  Optional<String> explicitNamespace() {
    return namespace.isEmpty() ? Optional.empty() : Optional.of(namespace);
  }

  String namespaceOr(String fallback) {
    return namespace.isEmpty() ? fallback : namespace;
  }

  private Optional<String> kubeconfig() {
    return kubeconfig.isEmpty() ? Optional.empty() : Optional.of(kubeconfig);
  }
}
