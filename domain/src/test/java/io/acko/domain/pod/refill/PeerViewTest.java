package io.acko.domain.pod.refill;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.pod.InfoReply;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerViewTest {
  private static final InfoReply STABLE = new InfoReply.Response("B0B");
  private static final InfoReply STATISTICS =
      new InfoReply.Response("cluster_size=2;cluster_key=C0C;uptime=9");

  @Test
  void needsEachResponse() {
    assertThat(PeerView.of(STATISTICS, STABLE, List.of(skipped(0))))
        .contains(new PeerView(2, "C0C", "B0B", false));
    assertThat(PeerView.of(STATISTICS, STABLE, List.of(skipped(0), new InfoReply.Silence())))
        .isEmpty();
    assertThat(PeerView.of(STATISTICS, new InfoReply.Silence(), List.of())).isEmpty();
    assertThat(PeerView.of(new InfoReply.Closed(), STABLE, List.of())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"cluster_size=2", "cluster_key=B0B", "cluster_size=x;cluster_key=B0B"})
  void incompleteStatisticsAreNoView(String statistics) {
    assertThat(PeerView.of(new InfoReply.Response(statistics), STABLE, List.of())).isEmpty();
  }

  @Test
  void notesSkippedRecordsInAnyNamespace() {
    assertThat(PeerView.of(STATISTICS, STABLE, List.of(skipped(0), skipped(1))))
        .contains(new PeerView(2, "C0C", "B0B", true));
  }

  private static InfoReply skipped(int records) {
    return new InfoReply.Response("objects=5;migrate_records_unreadable=" + records);
  }

  @Test
  void portFollowsTheLastColon() {
    assertThat(PeerView.address("fd00::1:3000")).contains(new HostAndPort("fd00::1", 3000));
    assertThat(PeerView.address("10.0.0.1")).isEmpty();
  }
}
