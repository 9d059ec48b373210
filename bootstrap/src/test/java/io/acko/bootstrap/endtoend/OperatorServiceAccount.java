package io.acko.bootstrap.endtoend;

import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.bootstrap.Wiring;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** A ServiceAccount with exactly the permissions that {@code acko rbac} prints. */
final class OperatorServiceAccount implements AutoCloseable {
  private final KubernetesClient client;
  private final List<HasMetadata> objects;
  private final Path kubeconfig;
  private final String user;

  /** Applies the manifests and waits until the authorizer uses them. */
  OperatorServiceAccount(ControlPlane controlPlane, KubernetesClient client, String namespace) {
    this.client = client;
    String name = namespace + "-operator";
    String role = Wiring.run("rbac", "--lease-namespace", namespace, "--webhook-name", name);
    objects = client.load(new ByteArrayInputStream(role.getBytes(StandardCharsets.UTF_8))).items();
    objects.forEach(object -> client.resource(object).serverSideApply());
    kubeconfig = controlPlane.kubeconfigForAccount(namespace, name);
    user = "system:serviceaccount:" + namespace + ":" + name;
    try (KubernetesClient own = controlPlane.newClient(kubeconfig)) {
      await("the permissions of " + user)
          .atMost(OperatorFixture.TIMEOUT)
          .ignoreExceptions()
          .until(() -> own.pods().inNamespace(namespace).list() != null);
    }
  }

  Path kubeconfig() {
    return kubeconfig;
  }

  /** Returns the user name in the audit log. */
  String user() {
    return user;
  }

  /** Deletes the cluster-scoped objects. The others are deleted with the namespace. */
  @Override
  public void close() {
    objects.stream()
        .filter(object -> object.getKind().startsWith("ClusterRole"))
        .forEach(object -> client.resource(object).delete());
  }
}
