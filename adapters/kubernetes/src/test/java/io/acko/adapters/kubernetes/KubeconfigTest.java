package io.acko.adapters.kubernetes;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.acko.adapters.kubernetes.client.KubernetesClients;
import io.acko.adapters.kubernetes.client.RequestMetrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeconfigTest {
  @Test
  void aParseErrorDoesNotQuoteTheFile(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(folder.resolve("config"), "users:\n- user:\n    token: \"s3cret\n");

    assertThatIllegalStateException()
        .isThrownBy(
            () ->
                KubernetesClients.create(
                    Optional.of(file), "test", Duration.ofSeconds(1), new RequestMetrics()))
        .withMessage(file + " is not a valid kubeconfig")
        .withNoCause();
  }
}
