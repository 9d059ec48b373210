package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.failure.Advice;
import io.acko.domain.observation.OperatorLocation;
import io.acko.domain.observation.OperatorLocation.Network;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkAccessReportTest {
  private final TestCluster cluster = TestCluster.stable(3);

  @ParameterizedTest
  @CsvSource({"HOST,type to cilium", "OUTSIDE,as an ipBlock"})
  void saysHowToAdmitAnOperatorThatReachesNoServer(Network network, String advice) {
    assertThat(advice(network)).isEmpty();

    List.of("demo-0-0", "demo-0-1").forEach(pod -> cluster.pod(pod).timingOut());
    assertThat(advice(network)).as("one server responds").isEmpty();

    cluster.pod("demo-0-2").timingOut();
    assertThat(advice(network).orElseThrow().action()).contains("allowedClients", advice);
    assertThat(advice(Network.POD)).as("its namespace is admitted").isEmpty();
  }

  private Optional<Advice> advice(Network network) {
    return NetworkAccessReport.ofLockedOutOperator(
        cluster.observed().withOperator(new OperatorLocation("system", network, List.of())));
  }
}
