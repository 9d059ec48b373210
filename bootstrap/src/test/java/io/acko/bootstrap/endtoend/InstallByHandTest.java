package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.kubernetes.controlplane.ControlPlane;
import io.acko.adapters.kubernetes.controlplane.WithControlPlane;
import io.acko.adapters.simulation.wire.Definitions;
import io.acko.bootstrap.Readme;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The README's ways in and out without Helm, on a control plane of their own, since they end with
 * the definitions. No pod runs here, so nobody answers a webhook.
 */
@WithControlPlane
class InstallByHandTest {
  private static final String ACKO = "bootstrap/bin/acko ";
  private static final String NAME = "aerospike-ce-kubernetes-operator";

  @TempDir private Path bin;

  @Test
  void aClusterOutlivesTheOperatorAndGoesWithTheDefinitions(ControlPlane shared)
      throws IOException, InterruptedException {
    Assumptions.assumeTrue(shared.kubectl().isPresent());
    try (ControlPlane own = shared.another();
        KubernetesClient client = own.newClient()) {
      Shell shell = new Shell(own, bin, "");
      client.resource(MonitoringOnTheApiServerTest.definition("PrometheusRule")).create();
      type(shell, ACKO + "crds | kubectl apply --server-side");
      var definitions = client.apiextensions().v1().customResourceDefinitions();
      await()
          .atMost(Rig.PATIENCE)
          .until(() -> definitions.list().getItems().stream().allMatch(Definitions::isServed));
      type(shell, "kubectl apply -f bootstrap/samples", "kubectl apply -k", ACKO + "alerts ");
      awaitEdit(shell, "failed calling webhook");

      type(shell, "kubectl delete -k");
      awaitEdit(shell, "memory-3 patched");
      assertThat(client.namespaces().withName("acko-system").get()).isNull();

      type(shell, "kubectl create namespace", ACKO + "role |", ACKO + "webhook --install");
      awaitEdit(shell, "failed calling webhook");
      type(shell, "kubectl delete mutatingwebhookconfigurations");
      awaitEdit(shell, "memory-3 patched");

      type(shell, ACKO + "crds | kubectl delete");
      assertThat(definitions.list().getItems())
          .extracting(one -> one.getSpec().getNames().getKind())
          .containsExactly("PrometheusRule");
    }
  }

  /** The README's commands that begin so, as they are from this module's folder. */
  private static void type(Shell shell, String... beginnings)
      throws IOException, InterruptedException {
    for (String beginning : beginnings) {
      String command = Readme.command(beginning);
      shell.paste("README.md", command.replaceAll("bootstrap/(bin/)?", "").replace("NAME", NAME));
    }
  }

  /** Until kubectl says this of a change of the sample. */
  private static void awaitEdit(Shell shell, String answer) {
    String edit = "kubectl patch asc memory-3 --dry-run=server --type=merge -p 'spec: {size: 4}'";
    String check = "[[ $(%s 2>&1) == *'%s'* ]]".formatted(edit, answer);
    await().atMost(Rig.PATIENCE).untilAsserted(() -> shell.paste("an edit", check));
  }
}
