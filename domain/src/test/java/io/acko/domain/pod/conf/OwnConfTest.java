package io.acko.domain.pod.conf;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.observation.ConfigHash;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OwnConfTest {
  private static final AccessAddresses PORTS =
      AccessAddresses.parse("MY_ACCESS_PORT=1 MY_ALTERNATE_ACCESS_PORT=2");

  private static OwnConf of(String text) {
    return OwnConf.of(
        new SourceConf(text, ConfigHash.seal("beef", text), false),
        PodEnvironment.of(Map.of("POD_NAME", "p"), "", Optional.empty()));
  }

  @Test
  void completeFileEndsWithOneLineBreakAndReportsNoAddresses() {
    assertThat(of("MY_POD_NAME MY_ACCESS_PORT_2\n\n").with(PORTS))
        .isEqualTo(new OwnConf("p MY_ACCESS_PORT_2\n", "beef", "beef"));
  }

  @Test
  void reportsAllAddressesThatItWasGiven() {
    OwnConf conf = of("MY_ACCESS_PORT MY_ACCESS_ADDRESS").with(PORTS);

    assertThat(conf.text()).isEqualTo("1 MY_ACCESS_ADDRESS\n");
    assertThat(conf.report()).isEqualTo("beef MY_ACCESS_PORT=1 MY_ALTERNATE_ACCESS_PORT=2");
    assertThat(conf.missingAddress()).contains("MY_ACCESS_ADDRESS");
  }
}
