package io.acko.domain.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterSpec;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdminPortTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1 | {image: 'aerospike:ce-8.1.0.0'} | 3008",
        "1 | {image: 'aerospike:ce-8.0.0.9'} | 0",
        "0 | {} | 0",
        "0 | {aerospikeConfig: {network: {admin: {port: 3003}}}} | 3003",
        "1 | {podSpec: {hostNetwork: true}} | 0",
        "1 | {aerospikeConfig: {network: {fabric: {port: 3008}}}, monitoring: {port: 3009}} | 3010",
        "1 | {podSpec: {sidecars: [{name: a, ports: [{containerPort: 3008}]}]}} | 3009"
      })
  void choosesAFreePortWhereThatIsSafe(int defaults, String written, int expected) {
    ClusterSpec spec = ClusterSpec.read(Doc.of(written));
    ServerConfig config = new ServerConfig(spec.aerospikeConfig());

    assertThat(AdminPort.of(spec, config, new ClusterDefaults("demo", defaults)).orElse(0))
        .isEqualTo(expected);
  }
}
