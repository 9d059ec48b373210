package io.acko.domain.pod.conf;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.aerospike.config.LuaSandbox;
import io.acko.domain.pod.PodVariables;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PodEnvironmentTest {
  private static PodEnvironment of(Map<String, String> variables) {
    return PodEnvironment.of(variables, "boot", Optional.empty());
  }

  @Test
  void fillsInWholeWordsOnly() {
    PodEnvironment pod =
        of(Map.of("POD_NAME", "a-3-10-7", "POD_IP", "10.0.0.7", "NODE_IP", "fd01::1"));

    assertThat(pod.fillIn("MY_POD_IP MY_POD_IP\n/MY_POD_NAME.dat MY_NODE_IP MY_NODE_ID"))
        .isEqualTo("10.0.0.7 10.0.0.7\n/a-3-10-7.dat fd01::1 AC0000000A0007");
    assertThat(pod.fillIn("DUMMY_POD_NAME MY_POD_IPS")).isEqualTo("DUMMY_POD_NAME MY_POD_IPS");
  }

  @Test
  void placeholderWithoutAValueStays() {
    assertThat(of(Map.of("POD_NAME", "demo-1")).fillIn("MY_POD_IP MY_NODE_ID"))
        .isEqualTo("MY_POD_IP MY_NODE_ID");
  }

  @Test
  void prefersIpv4() {
    PodEnvironment pod = of(Map.of("POD_IP", "fd00::7", "POD_IPS", "fd00::7,10.0.0.7"));

    assertThat(pod.podIps()).containsExactly("fd00::7", "10.0.0.7");
    assertThat(pod.nodeIps()).isEmpty();
    assertThat(pod.fillIn("MY_POD_IP")).isEqualTo("10.0.0.7");
  }

  @Test
  void readsWhatTheTemplateAsksFor() {
    PodEnvironment pod = of(Map.of(PodVariables.ADMIN_PORT, "3008", LuaSandbox.VARIABLE, "true"));
    PodEnvironment plain = of(Map.of(PodVariables.ADMIN_PORT, ""));

    assertThat(pod.adminPort()).contains(3008);
    assertThat(pod.sandboxesLua()).isTrue();
    assertThat(plain.adminPort()).isEmpty();
    assertThat(plain.sandboxesLua()).isFalse();
  }
}
