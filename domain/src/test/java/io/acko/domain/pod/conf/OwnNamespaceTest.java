package io.acko.domain.pod.conf;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnNamespaceTest {
  private static final PodEnvironment POD =
      PodEnvironment.of(Map.of("POD_NAME", "demo-0-1", "POD_IP", "10.0.0.7"), "", Optional.empty());

  @ParameterizedTest
  @CsvSource({
    "10.0.0.7 demo-0-1.demo.shop.svc.cluster.local demo-0-1, search ci.svc.local, shop",
    "10.0.0.8 demo-0-1.demo.shop.svc.cluster.local, search ci.svc.local svc.local, ci",
    "10.0.0.7 xdemo-0-1.demo.shop.svc.cluster.local, search example.org ci.svc.local,",
    "10.0.0.7, domain ci.svc.local,"
  })
  void prefersTheHostsFile(String hosts, String resolver, String name) {
    assertThat(OwnNamespace.of(POD, "127.0.0.1\tlocalhost\n" + hosts, resolver).name())
        .isEqualTo(Optional.ofNullable(name));
  }

  @Test
  void waitsOnlyIfBothNamespacesAreKnownAndDiffer() {
    OwnNamespace copy = new OwnNamespace(Optional.of("copy"));

    assertThat(copy.obstacle(Optional.of("shop")))
        .contains(
            "the configuration was written for the Kubernetes namespace shop;"
                + " waiting for the operator to write one for copy");
    assertThat(copy.obstacle(Optional.of("copy\n"))).isEmpty();
    assertThat(copy.obstacle(Optional.empty())).isEmpty();
    assertThat(new OwnNamespace(Optional.empty()).obstacle(Optional.of("shop"))).isEmpty();
  }
}
