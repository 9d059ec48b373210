package io.acko.adapters.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.acko.adapters.kubernetes.client.KubernetesClients;
import io.acko.adapters.kubernetes.client.RequestMetrics;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KubeconfigTest {
  @Test
  void aParseErrorDoesNotQuoteTheFile(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(folder.resolve("config"), "users:\n- user:\n    token: \"s3cret\n");

    assertThatIllegalStateException()
        .isThrownBy(
            () ->
                KubernetesClients.create(
                    Optional.of(file),
                    Optional.empty(),
                    "test",
                    Duration.ofSeconds(1),
                    new RequestMetrics()))
        .withMessage(file + " is not a valid kubeconfig")
        .withNoCause();
  }

  @ParameterizedTest(name = "explicit file: {0}")
  @ValueSource(booleans = {true, false})
  void aContextGetsNoCredentialsOfTheCurrentOne(boolean explicit, @TempDir Path folder)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("config"),
            """
            current-context: here
            contexts:
              - {name: here, context: {cluster: here, user: here, namespace: team}}
              - {name: there, context: {cluster: there, user: there}}
            clusters:
              - {name: here, cluster: {server: "https://127.0.0.1:1", insecure-skip-tls-verify: true}}
              - {name: there, cluster: {server: "https://127.0.0.1:2"}}
            users:
              - {name: here, user: {token: s3cret}}
              - {name: there, user: {username: other}}
            """);
    System.setProperty(Config.KUBERNETES_KUBECONFIG_FILE, file.toString());

    try (KubernetesClient client =
        KubernetesClients.create(
            Optional.of(file).filter(_ -> explicit),
            Optional.of("there"),
            "test",
            Duration.ofSeconds(1),
            new RequestMetrics())) {
      Config config = client.getConfiguration();
      assertThat(List.of(config, config.refresh()))
          .allSatisfy(
              used -> {
                assertThat(used.getMasterUrl()).startsWith("https://127.0.0.1:2");
                assertThat(used.getAutoOAuthToken()).isNull();
                assertThat(used.getNamespace()).isNull();
                assertThat(used.isTrustCerts()).isFalse();
              });
    } finally {
      System.clearProperty(Config.KUBERNETES_KUBECONFIG_FILE);
    }
  }
}
