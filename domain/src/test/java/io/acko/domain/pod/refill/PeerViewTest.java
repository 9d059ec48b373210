package io.acko.domain.pod.refill;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.pod.InfoReply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerViewTest {
  private static final InfoReply STABLE = new InfoReply.Response("B0B");
  private static final InfoReply STATISTICS =
      new InfoReply.Response("cluster_size=2;cluster_key=C0C;uptime=9");

  @Test
  void needsBothResponses() {
    assertThat(PeerView.of(STATISTICS, STABLE)).contains(new PeerView(2, "C0C", "B0B"));
    assertThat(PeerView.of(STATISTICS, new InfoReply.Silence())).isEmpty();
    assertThat(PeerView.of(new InfoReply.Closed(), STABLE)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"cluster_size=2", "cluster_key=B0B", "cluster_size=x;cluster_key=B0B"})
  void incompleteStatisticsAreNoView(String statistics) {
    assertThat(PeerView.of(new InfoReply.Response(statistics), STABLE)).isEmpty();
  }

  @Test
  void portFollowsTheLastColon() {
    assertThat(PeerView.address("fd00::1:3000")).contains(new HostAndPort("fd00::1", 3000));
    assertThat(PeerView.address("10.0.0.1")).isEmpty();
  }
}
