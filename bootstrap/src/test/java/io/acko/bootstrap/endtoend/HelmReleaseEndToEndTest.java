package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.testkit.controlplane.AuditEntry;
import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs and uninstalls the chart with its webhook. */
@WithControlPlane(exclusive = true)
class HelmReleaseEndToEndTest {
  private static final int FORBIDDEN = 403;

  @TempDir private Path folder;

  @Test
  void sampleBecomesReadyAndSurvivesUninstall(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane);
        HelmRelease release = new HelmRelease(rig, folder)) {
      rig.stopOperator();
      AuditLog.Mark begin = controlPlane.auditLog().mark();

      release.install("");
      rig.apply(Path.of("samples/memory-3.yaml"));

      rig.awaitStatus(
          "memory-3", "Ready", r -> r.condition("memory-3", "Ready").startsWith("True"));
      assertThat(trusted(rig, release)).allSatisfy(bundle -> assertThat(bundle).isNotBlank());
      assertThat(rig.requests(begin))
          .filteredOn(one -> one.user().endsWith(":" + release.name()))
          .anyMatch(AuditEntry::isWrite)
          .noneMatch(one -> one.responseCode() == FORBIDDEN);

      theSampleOutlives(release, rig);
    }
  }

  /** A first release creates the certificate in place of cert-manager. */
  @Test
  void webhookUsesExistingSecretAndCreatesNoCertificate(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane);
        HelmRelease release = new HelmRelease(rig, folder)) {
      rig.stopOperator();
      release.install("");
      release.uninstall();
      var secrets = rig.client.secrets().inNamespace(rig.namespace.name());
      var own = secrets.withName(release.name() + "-webhook-keys");
      Secret issued = secrets.resource(issued(own.require())).create();
      own.delete();

      release.install("webhook: {existingSecret: issued}");

      assertThat(trusted(rig, release)).containsOnly(issued.getData().get("ca.crt"));
      assertThat(secrets.list().getItems()).containsExactly(issued);
    }
  }

  private static Secret issued(Secret keys) {
    Map<String, String> data = new TreeMap<>(keys.getData());
    data.keySet().retainAll(List.of("tls.crt", "tls.key", "ca.crt"));
    return new SecretBuilder()
        .withNewMetadata()
        .withName("issued")
        .endMetadata()
        .withType("kubernetes.io/tls")
        .withData(data)
        .build();
  }

  private static List<String> trusted(OperatorFixture rig, HelmRelease release) {
    var configurations = rig.client.admissionRegistration().v1().validatingWebhookConfigurations();
    return configurations.withName(release.name() + "-validating").require().getWebhooks().stream()
        .map(one -> one.getClientConfig().getCaBundle())
        .toList();
  }

  private static void theSampleOutlives(HelmRelease release, OperatorFixture rig) {
    Map<String, String> before = ObjectUids.of(rig, rig.namespace.name());
    before.keySet().removeIf(object -> !object.contains("memory-3"));

    release.uninstall();

    assertThat(CustomResourceDefinitions.all())
        .allMatch(one -> !rig.client.resource(one.parsed()).require().isMarkedForDeletion());
    var sample = rig.clusters().inNamespace(rig.namespace.name()).withName("memory-3");
    sample.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"size\": 4}}");
    assertThat(before).hasSizeGreaterThan(3);
    assertThat(ObjectUids.of(rig, rig.namespace.name())).containsAllEntriesOf(before);
    sample.delete();
    rig.awaitGone("memory-3");
  }
}
