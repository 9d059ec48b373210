package io.acko.adapters.kubernetes.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.contracts.WebhookCertificateStoreContract;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.KubernetesSettings;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.ScratchNamespace;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.kubernetes.WebhookCertificateStore;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfigurationBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfigurationBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@WithControlPlane
class KubernetesWebhookCertificateStoreTest extends WebhookCertificateStoreContract {
  private final ControlPlane controlPlane;
  private KubernetesClient client;
  private ScratchNamespace namespace;
  private KubernetesSettings.WebhookObjects names;

  KubernetesWebhookCertificateStoreTest(ControlPlane controlPlane) {
    this.controlPlane = controlPlane;
  }

  @BeforeEach
  void begin() {
    client = controlPlane.newClient();
    namespace = ScratchNamespace.create(client, "webhook-registry");
    names = KubernetesSettings.WebhookObjects.of(namespace.name(), namespace.name());
  }

  @AfterEach
  void end() {
    var api = client.admissionRegistration().v1();
    api.mutatingWebhookConfigurations().withName(names.mutating()).delete();
    api.validatingWebhookConfigurations().withName(names.validating()).delete();
    namespace.close();
    client.close();
  }

  @Override
  protected WebhookCertificateStore registry() {
    return registry(client);
  }

  private WebhookCertificateStore registry(KubernetesClient as) {
    return new KubernetesWebhookCertificateStore(
        new RestClient(as, Duration.ofSeconds(10)), new KubernetesFailureMapper(), names, "acko");
  }

  @Override
  protected void install() {
    client
        .resource(
            new MutatingWebhookConfigurationBuilder()
                .withNewMetadata()
                .withName(names.mutating())
                .endMetadata()
                .withWebhooks(
                    IntStream.range(0, 2)
                        .mapToObj(
                            number ->
                                new MutatingWebhookBuilder()
                                    .withName("m" + number + ".example.com")
                                    .withSideEffects("None")
                                    .withAdmissionReviewVersions("v1")
                                    .withNewClientConfig()
                                    .withUrl("https://127.0.0.1:1/")
                                    .endClientConfig()
                                    .build())
                        .toList())
                .build())
        .create();
    client
        .resource(
            new ValidatingWebhookConfigurationBuilder()
                .withNewMetadata()
                .withName(names.validating())
                .endMetadata()
                .withWebhooks(
                    IntStream.range(0, 2)
                        .mapToObj(
                            number ->
                                new ValidatingWebhookBuilder()
                                    .withName("v" + number + ".example.com")
                                    .withSideEffects("None")
                                    .withAdmissionReviewVersions("v1")
                                    .withNewClientConfig()
                                    .withUrl("https://127.0.0.1:1/")
                                    .endClientConfig()
                                    .build())
                        .toList())
                .build())
        .create();
  }

  @Test
  void detectsCertManagerInjection() {
    install();
    client
        .admissionRegistration()
        .v1()
        .mutatingWebhookConfigurations()
        .withName(names.mutating())
        .edit(
            found -> {
              found
                  .getMetadata()
                  .setAnnotations(
                      java.util.Map.of("cert-manager.io/inject-ca-from", "acko/serving"));
              return found;
            });
    assertThat(registry().registrations().known().orElseThrow())
        .extracting(WebhookCertificateStore.Registration::injected)
        .containsExactly(true, false);
  }

  @Test
  void forbiddenReadIsUnknown() {
    Path none = controlPlane.kubeconfigFor("unprivileged");
    try (KubernetesClient limited = controlPlane.newClient(none)) {
      assertThat(registry(limited).keys()).isInstanceOf(ReadResult.Unknown.class);
      assertThat(registry(limited).registrations()).isInstanceOf(Reading.Unknown.class);
    }
  }

  @Test
  void storesKeysInTlsSecret() {
    var entries = new java.util.TreeMap<>(java.util.Map.of("tls.crt", ONE, "tls.key", "k"));
    registry().save(new WebhookCertificateStore.Keys(entries, Optional.empty()));
    var secret = client.secrets().inNamespace(namespace.name()).withName(names.secret()).get();
    assertThat(secret.getType()).isEqualTo("kubernetes.io/tls");
    assertThat(secret.getData()).containsOnlyKeys("tls.crt", "tls.key");
  }
}
