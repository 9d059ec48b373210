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
  private Optional<String> namespace = Optional.empty();

  @Option(
      names = "--kubeconfig",
      paramLabel = "FILE",
      description = "Kubeconfig file (default: ACKO_KUBECONFIG, then the same as kubectl).")
  private Optional<String> kubeconfig = Optional.empty();

  @Option(
      names = "--context",
      paramLabel = "NAME",
      description = "Kubeconfig context (default: the current context).")
  private Optional<String> context = Optional.empty();

  /** Opens a connection, which the caller must close. */
  CliServices open(CliEnvironment env) {
    return env.connector().connect(kubeconfig, context);
  }

  /** Returns whether any API server is configured, reachable or not. */
  boolean isConfigured(CliEnvironment env) {
    return context.isPresent() || env.connector().isConfigured(kubeconfig);
  }

  /** Returns whether an option names an API server. */
  boolean selectsServer() {
    return context.isPresent() || kubeconfig.isPresent();
  }

  ClusterKey key(CliServices services, String name) {
    if (name.isBlank() || name.contains("/")) {
      throw new UsageException(
          "'" + name + "' is not a cluster name; specify only the name, and the namespace with -n");
    }
    return new ClusterKey(namespace(services), name);
  }

  String namespace(CliServices services) {
    return namespaceOr(services.namespace());
  }

  Optional<String> explicitNamespace() {
    // With -n "$NS" and an unset variable, the value is empty. Using the default namespace instead
    // could select the wrong cluster.
    if (namespace.filter(String::isBlank).isPresent()) {
      throw new UsageException("--namespace is empty; specify a namespace, or omit the option");
    }
    return namespace;
  }

  String namespaceOr(String fallback) {
    return explicitNamespace().orElse(fallback);
  }
}
