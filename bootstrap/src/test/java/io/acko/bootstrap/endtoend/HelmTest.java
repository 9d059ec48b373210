package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.cluster.RequiredPrograms;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.bootstrap.Wiring;
import io.acko.bootstrap.config.Setting;
import io.acko.bootstrap.lifecycle.Operator;
import io.acko.bootstrap.manifest.DeployedSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs, upgrades and uninstalls the chart with Helm, on a control plane without CRDs. No
 * containers run, so the operator runs in this process with the Deployment's ServiceAccount and
 * environment.
 */
@WithControlPlane(exclusive = true)
class HelmTest {
  private static final String INSTALL =
      "helm install acko ./chart -n acko-system --create-namespace"
          + " --set image.repository=example/acko";
  private static final String SPACE = "acko-system";
  private static final String NAME = "acko";

  @TempDir private Path folder;

  @Test
  void upgradeKeepsCaBundleAndUninstallKeepsCluster(ControlPlane own)
      throws IOException, InterruptedException {
    RequiredPrograms.need("the chart IS NOT TESTED WITH HELM", "helm");
    Assumptions.assumeTrue(own.kubectl().isPresent());
    try (KubernetesClient client = own.newClient()) {
      ClusterShell shell = new ClusterShell(own, folder, "");
      assertThat(shell.runScript(INSTALL))
          .contains("kubectl rollout status deployment/" + NAME + " ");
      assertThat(shell.runScript("kubectl get deploy -n acko-system")).contains(NAME + " ");
      List<String> trusted = trustedOnceTheOperatorRan(own, client);

      upgrade(shell);
      assertThat(trusted(client)).isEqualTo(trusted);

      shell.runScript("helm uninstall acko -n acko-system");
      assertThat(trusted(client)).isEmpty();
      await()
          .atMost(OperatorFixture.TIMEOUT)
          .untilAsserted(() -> shell.runScript("kubectl apply -f samples/memory-3.yaml"));
      shell.runScript(INSTALL);
      assertThat(trustedOnceTheOperatorRan(own, client))
          .as("the certificates are kept")
          .isEqualTo(trusted);

      assertThat(shell.runScript("helm get manifest acko -n acko-system"))
          .contains("helm.sh/resource-policy");
      // The default wait of Helm 4 fails at random during a foreground deletion (helm/helm#31766).
      shell.runScript("helm uninstall acko -n acko-system --cascade foreground --wait=legacy");
      assertThat(trusted(client)).isEmpty();
      assertThat(shell.runScript("kubectl get asc,aerospikeclustertemplates -o yaml"))
          .contains("name: memory-3")
          .doesNotContain("deletionTimestamp");
    }
  }

  /** Changes every webhook while no operator is running that could restore the caBundle. */
  private void upgrade(ClusterShell shell) throws IOException, InterruptedException {
    shell.runScript(
        "helm upgrade acko ./chart -n acko-system --reset-then-reuse-values --set 'namespaces={default}'");
    assertThat(shell.runScript("kubectl get validatingwebhookconfigurations -o yaml"))
        .contains("kubernetes.io/metadata.name");
  }

  private static List<String> trustedOnceTheOperatorRan(ControlPlane own, KubernetesClient client) {
    HasMetadata deployment =
        client.apps().deployments().inNamespace(SPACE).withName(NAME).require();
    Map<Setting, String> here =
        Map.of(
            Setting.KUBECONFIG,
            own.kubeconfigForAccount(SPACE, NAME).toString(),
            Setting.TELEMETRY_PORT,
            "0",
            Setting.WEBHOOK_PORT,
            String.valueOf(WebhookFixture.freePort()));
    try (Operator operator =
        Wiring.operator(DeployedSettings.of(List.of(deployment), here), new MovableClock())) {
      operator.start(() -> {});
      return await("a caBundle in each webhook")
          .atMost(OperatorFixture.TIMEOUT)
          .until(() -> trusted(client), all -> !all.isEmpty() && !all.contains(""));
    }
  }

  private static List<String> trusted(KubernetesClient client) {
    var admission = client.admissionRegistration().v1();
    return Stream.concat(
            admission.mutatingWebhookConfigurations().list().getItems().stream()
                .flatMap(one -> one.getWebhooks().stream())
                .map(MutatingWebhook::getClientConfig),
            admission.validatingWebhookConfigurations().list().getItems().stream()
                .flatMap(one -> one.getWebhooks().stream())
                .map(ValidatingWebhook::getClientConfig))
        .map(one -> Objects.toString(one.getCaBundle(), ""))
        .toList();
  }
}
