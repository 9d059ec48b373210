package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.kubernetes.controlplane.ControlPlane;
import io.acko.adapters.kubernetes.controlplane.WithControlPlane;
import io.acko.adapters.simulation.wire.Definitions;
import io.acko.bootstrap.Readme;
import io.acko.domain.disruption.Consent;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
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
      type(shell, "kubectl apply -f bootstrap/samples");
      lookAfterTheSample(shell, client);
      type(shell, "kubectl apply -k", ACKO + "alerts ");
      awaitEdit(shell, "failed calling webhook");

      type(shell, "kubectl delete -k");
      awaitEdit(shell, "memory-3 patched");
      assertThat(client.namespaces().withName("acko-system").get()).isNull();

      type(shell, "kubectl create namespace", ACKO + "role |", ACKO + "webhook --install");
      runWithItsWebhook(shell, client);
      awaitEdit(shell, "failed calling webhook");
      type(shell, "kubectl delete mutatingwebhookconfigurations");
      awaitEdit(shell, "memory-3 patched");

      type(shell, ACKO + "crds | kubectl delete");
      assertThat(definitions.list().getItems())
          .extracting(one -> one.getSpec().getNames().getKind())
          .containsExactly("PrometheusRule");
    }
  }

  private static void lookAfterTheSample(Shell shell, KubernetesClient client)
      throws IOException, InterruptedException {
    shell.runUntil(
        run("--kubeconfig").replace("~/.kube/config", "\"$KUBECONFIG\""),
        () -> assertThat(client.pods().inNamespace("default").list().getItems()).hasSize(3));

    assertThat(ofTheSample(shell, "bootstrap/docs/troubleshooting.md", "kubectl get pods -l"))
        .contains("memory-3-0-2");
    ofTheSample(shell, "README.md", "kubectl annotate");
    assertThat(shell.paste("a look", "kubectl get asc memory-3 -o yaml"))
        .contains(Consent.ANNOTATION + ": test");
  }

  private static void runWithItsWebhook(Shell shell, KubernetesClient client)
      throws IOException, InterruptedException {
    int port = WebhookRig.freePort();
    shell.runUntil(
        "ACKO_WEBHOOK_PORT=" + port + " " + run("--webhook"),
        () -> {
          assertThat(client.leases().inNamespace("acko-system").list().getItems()).isNotEmpty();
          assertThatNoException()
              .isThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
        });
  }

  /** The README's start of the operator, without the port that somebody else may have. */
  private static String run(String option) {
    return Readme.command(ACKO + "run " + option).replace(ACKO, "ACKO_TELEMETRY_PORT=0 acko ");
  }

  private static String ofTheSample(Shell shell, String page, String beginning)
      throws IOException, InterruptedException {
    String command = Readme.command(page, beginning);
    return shell.paste(page, command.replace("NAMESPACE", "test").replace("NAME", "memory-3"));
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
