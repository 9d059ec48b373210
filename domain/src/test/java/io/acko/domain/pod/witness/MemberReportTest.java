package io.acko.domain.pod.witness;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.pod.Responses;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemberReportTest {
  @Test
  void readsTheProcessAndItsCluster() {
    MemberReport report =
        Responses.member(
            "migrate_records_transmitted=50;migrate_tx_partitions_remaining=3;"
                + "migrate_rx_partitions_remaining=4");
    assertThat(report)
        .isEqualTo(
            new MemberReport(
                "B1",
                3,
                "A0",
                7,
                Duration.ofSeconds(100),
                2,
                43,
                MemberReport.State.MIGRATING,
                report.namespaces()));
    assertThat(report.has("other", _ -> true)).isFalse();
    assertThat(report.replicas("other")).isEmpty();
    assertThat(MemberReport.stabilityCommand(3))
        .isEqualTo("cluster-stable:size=3;ignore-migrations=false");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node=0",
        "cluster_key",
        "uptime=x",
        "min-cluster-size",
        "replication-factor",
        "data_used_pct"
      })
  void incompleteResponseIsNoReport(String change) {
    assertThat(Responses.report(change)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          stable,    uptime=1
          stable,    migrate-threads=0;data_used_pct=69
          migrating, cluster-stable=ERROR
          migrating, cluster-stable=B0
          migrating, migrate_tx_partitions_remaining=1
          migrating, migrate_rx_partitions_remaining=1
          migrating, cluster-stable=;data_used_pct=68
          crowded,   cluster-stable=;data_used_pct=69
          migrating, cluster-stable=;data_used_pct=99;storage-engine.stop-writes-used-pct=0
          crowded,   cluster-stable=;storage-engine.evict-used-pct=11
          migrating, cluster-stable=;system_free_mem_pct=12
          crowded,   cluster-stable=;system_free_mem_pct=11
          held,      cluster-stable=;data_used_pct=69;migrate-threads=0
          full,      stop_writes=true
          full,      hwm_breached=true
          full,      hwm_breached
          """)
  void mostSeriousStateCounts(String state, String changes) {
    assertThat(Responses.member(changes).state().text()).isEqualTo(state);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          2, write-commit-level-override=off
          3, replication-factor=3;effective_replication_factor=3
           , replication-factor=3
           , replication-factor=1;effective_replication_factor=1
           , ns_cluster_size=2
           , write-commit-level-override=master
          """)
  void replicasAreCertainOnlyIfEachWriteGetsThem(@Nullable Integer replicas, String changes) {
    assertThat(Responses.member(changes).replicas("test")).isEqualTo(Optional.ofNullable(replicas));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          false, migrate_records_unreadable=0
          false, storage-engine.file[0];storage-engine.device[0]=/dev/a
          true,  migrate_records_unreadable=1
          true,  storage-engine.file[0]
          true,  sets=marked
          """)
  void serverMayLackRecords(boolean expected, String changes) {
    assertThat(Responses.member(changes).has("test", NamespaceReport::mayBeIncomplete))
        .isEqualTo(expected);
  }
}
