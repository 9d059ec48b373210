package io.acko.adapters.cli.command;

import io.acko.domain.spec.ClusterKey;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Which API server and namespace a command means, by the same settings as the operator. */
final class ConnectionOptions {
  @Option(
      names = {"-n", "--namespace"},
      paramLabel = "NAMESPACE",
      description = "The cluster's namespace (default: that of the kubeconfig's context).")
  private String namespace = "";

  @Option(
      names = "--kubeconfig",
      paramLabel = "FILE",
      description =
          "Credentials; else ACKO_KUBECONFIG, else KUBECONFIG, else ~/.kube/config, else the pod's"
              + " own account.")
  private String kubeconfig = "";

  /** Connects; close what comes back. */
  CliServices open(CliEnvironment around) {
    return around.connector().connect(kubeconfig());
  }

  /** Whether anything says which API server is meant, be it wrong. */
  boolean leadSomewhere(CliEnvironment around) {
    return around.connector().isConfigured(kubeconfig());
  }

  /** The cluster of this name in the namespace that is meant. */
  ClusterKey key(CliServices tool, String name) {
    return new ClusterKey(namespace(tool), name);
  }

  String namespace(CliServices tool) {
    return namespace.isEmpty() ? tool.namespace() : namespace;
  }

  /** The namespace that is named, else another. */
  String namespaceOr(String otherwise) {
    return namespace.isEmpty() ? otherwise : namespace;
  }

  private Optional<String> kubeconfig() {
    return kubeconfig.isEmpty() ? Optional.empty() : Optional.of(kubeconfig);
  }
}
