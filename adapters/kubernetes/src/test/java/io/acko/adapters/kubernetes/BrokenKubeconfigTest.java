package io.acko.adapters.kubernetes;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.acko.adapters.kubernetes.client.KubernetesClients;
import io.acko.adapters.kubernetes.client.RequestMetrics;
import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The parser's error quotes the invalid line, which may contain a credential. */
class BrokenKubeconfigTest {
  @AfterEach
  void forgetTheFile() {
    System.clearProperty(Config.KUBERNETES_KUBECONFIG_FILE);
  }

  @Test
  void defaultKubeconfigErrorDoesNotQuoteFile(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(folder.resolve("config"), "users:\n- user: {token: \"hunter2\" x\n");
    System.setProperty(Config.KUBERNETES_KUBECONFIG_FILE, file.toString());

    assertThatThrownBy(
            () ->
                KubernetesClients.create(
                    Optional.empty(),
                    Optional.empty(),
                    "test",
                    Duration.ofSeconds(1),
                    new RequestMetrics()))
        .hasMessageContaining("KUBECONFIG")
        .hasMessageNotContaining("hunter2")
        .hasNoCause();
  }
}
