package io.acko.adapters.kubernetes.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.observation.OperatorLocation.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OperatorLocatorTest {
  private static final List<String> PODS = List.of("10.1.0.5", "10.2.0.5", "10.2.0.6");

  @ParameterizedTest
  @CsvSource({
    "'# Kubernetes-managed hosts file.',POD",
    "'# Kubernetes-managed hosts file (host network).',HOST",
    "127.0.0.1 localhost,HOST"
  })
  void theHostsFileTellsTheNetwork(String header, Network network, @TempDir Path directory)
      throws IOException {
    Path hosts = Files.writeString(directory.resolve("hosts"), header + "\n");

    assertThat(OperatorLocator.networkOfPod(hosts)).isEqualTo(network);
  }

  @Test
  void onlyAnOperatorOffThePodNetworkHasAddresses() {
    Function<String, Optional<String>> route = pod -> Optional.of(pod.replaceAll("\\d+$", "1"));

    assertThat(new OperatorLocator("system", Network.HOST, route).location(PODS).addresses())
        .containsExactly("10.1.0.1", "10.2.0.1");
    assertThat(new OperatorLocator("system", Network.POD, route).location(PODS).addresses())
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "::1", "not-an-address"})
  void anAddressThatNoPolicyCanUseIsLeftOut(String pod) {
    assertThat(OperatorLocator.sourceAddress(pod)).isEmpty();
  }
}
