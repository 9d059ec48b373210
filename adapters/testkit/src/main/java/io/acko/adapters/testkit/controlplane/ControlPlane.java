package io.acko.adapters.testkit.controlplane;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A running Kubernetes control plane. If a test calls a method that this kind of control plane does
 * not support, the test is skipped.
 */
public interface ControlPlane extends AutoCloseable {

  String description();

  /** Returns a kubeconfig for a member of {@code system:masters}. */
  Path kubeconfig();

  /** Returns a kubeconfig for an existing service account. */
  default Path kubeconfigForAccount(String namespace, String account) {
    return ServiceAccountKubeconfig.kubeconfig(this, namespace, account);
  }

  /** Returns a kubeconfig for a user who has only the permissions of its RBAC bindings. */
  default Path kubeconfigFor(String user, String... groups) {
    throw MissingPrerequisite.feature("custom users", this);
  }

  /** Returns the path of kubectl, if available. */
  Optional<Path> kubectl();

  default AuditLog auditLog() {
    throw MissingPrerequisite.feature("an audit log", this);
  }

  /** Stops the API server and waits for it to exit. */
  default void stopApiServer() {
    throw MissingPrerequisite.feature("stopping the API server", this);
  }

  /** Restarts the API server on the same address and waits until it is ready. */
  default void startApiServer() {
    throw MissingPrerequisite.feature("starting the API server", this);
  }

  /** Suspends the API server. Connections stay open but get no response. */
  default void pauseApiServer() {
    throw MissingPrerequisite.feature("pausing the API server", this);
  }

  default void resumeApiServer() {
    throw MissingPrerequisite.feature("resuming the API server", this);
  }

  /** Restarts or resumes the API server if a test left it stopped or paused. */
  default void restore() {}

  /** Creates an administrator client. The caller must close it. */
  default KubernetesClient newClient() {
    return newClient(kubeconfig());
  }

  /** Creates a client. The caller must close it. */
  default KubernetesClient newClient(Path kubeconfig) {
    return new KubernetesClientBuilder()
        .withConfig(Config.fromKubeconfig(kubeconfig.toFile()))
        .build();
  }

  @Override
  void close();
}
