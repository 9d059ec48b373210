package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.cluster.CrdStatus;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.bootstrap.Wiring;
import io.acko.bootstrap.docs.DocPages;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs and uninstalls the operator without Helm. It uses its own control plane because it
 * deletes the CRDs. No pod runs here, so webhook calls fail.
 */
@WithControlPlane(exclusive = true)
class ManualInstallTest {
  private static final String RUN = "ACKO_TELEMETRY_PORT=0 acko run";

  @TempDir private Path bin;

  @Test
  void clusterSurvivesUninstallAndIsDeletedWithCrds(ControlPlane own)
      throws IOException, InterruptedException {
    Assumptions.assumeTrue(own.kubectl().isPresent());
    try (KubernetesClient client = own.newClient()) {
      ClusterShell shell = new ClusterShell(own, bin, "");
      client.resource(MonitoringEndToEndTest.definition("PrometheusRule")).create();
      shell.runScript("kubectl apply --server-side -f chart/files/crds");
      var definitions = client.apiextensions().v1().customResourceDefinitions();
      definitions.list().getItems().forEach(crd -> CrdStatus.awaitServed(client, crd));
      // kubectl reads the aggregated discovery document, which is updated separately.
      await()
          .atMost(OperatorFixture.TIMEOUT)
          .untilAsserted(() -> shell.runScript("kubectl apply -f samples/memory-3.yaml"));
      reconcileSample(shell, client);
      shell.runScript("kubectl apply -k deploy");
      shell.runScript("kubectl apply -f " + printed("alerts", "--lease-namespace", "acko-system"));
      awaitEdit(shell, "failed calling webhook");

      shell.runScript("kubectl delete -k deploy");
      awaitEdit(shell, "memory-3 patched");
      assertThat(client.namespaces().withName("acko-system").get()).isNull();

      shell.runScript("kubectl create namespace acko-system");
      shell.runScript("kubectl apply -f " + printed("rbac"));
      shell.runScript("acko webhook --install");
      runWithItsWebhook(shell, client);
      awaitEdit(shell, "failed calling webhook");
      shell.runScript(emergencyCommandOfManual());
      awaitEdit(shell, "memory-3 patched");

      shell.runScript("acko crds | kubectl delete -f -");
      assertThat(definitions.list().getItems())
          .extracting(one -> one.getSpec().getNames().getKind())
          .containsExactly("PrometheusRule");
    }
  }

  private static String emergencyCommandOfManual() {
    return DocPages.blocks("guide/install.md", "sh").stream()
        .filter(block -> block.startsWith("kubectl delete mutatingwebhookconfigurations"))
        .findFirst()
        .orElseThrow();
  }

  /** Saves a command's output. It runs in this process, because a JVM takes seconds to start. */
  private Path printed(String... command) throws IOException {
    return Files.writeString(bin.resolve(command[0] + ".yaml"), Wiring.run(command));
  }

  private static void reconcileSample(ClusterShell shell, KubernetesClient client)
      throws IOException, InterruptedException {
    shell.runUntil(
        RUN + " --kubeconfig \"$KUBECONFIG\" --lease-namespace default",
        () -> assertThat(client.pods().inNamespace("default").list().getItems()).hasSize(3));

    assertThat(shell.runScript("kubectl get pods -l app.kubernetes.io/instance=memory-3"))
        .contains("memory-3-0-2");
    shell.runScript("kubectl annotate asc memory-3 acko.io/allow-data-loss=test");
    assertThat(shell.runScript("kubectl get asc memory-3 -o yaml"))
        .contains(DataLossOverride.ANNOTATION + ": test");
  }

  private static void runWithItsWebhook(ClusterShell shell, KubernetesClient client)
      throws IOException, InterruptedException {
    int port = WebhookFixture.freePort();
    shell.runUntil(
        "ACKO_WEBHOOK_PORT=" + port + " " + RUN + " --webhook self-managed",
        () -> {
          assertThat(client.leases().inNamespace("acko-system").list().getItems()).isNotEmpty();
          assertThatNoException()
              .isThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
        });
  }

  /** Waits until a dry-run patch of the sample prints this text. */
  private static void awaitEdit(ClusterShell shell, String answer) {
    String edit = "kubectl patch asc memory-3 --dry-run=server --type=merge -p 'spec: {size: 4}'";
    String check = "[[ $(%s 2>&1) == *'%s'* ]]".formatted(edit, answer);
    await().atMost(OperatorFixture.TIMEOUT).untilAsserted(() -> shell.runScript(check));
  }
}
