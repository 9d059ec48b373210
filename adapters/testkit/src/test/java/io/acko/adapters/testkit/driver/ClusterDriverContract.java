package io.acko.adapters.testkit.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.data.DataPath.Read;
import io.acko.adapters.simulation.aerospike.data.DataPath.Write;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Cluster behaviour that must be the same over TCP and in virtual time. */
abstract class ClusterDriverContract {
  private ClusterDriver body;

  abstract ClusterDriver body(long seed);

  @BeforeEach
  void begin() {
    body = body(17);
  }

  @AfterEach
  void end() {
    body.close();
  }

  private void start(boolean onFile, String... ids) {
    for (String id : ids) {
      body.start(id, ClusterDriver.conf(id, 2, onFile));
    }
  }

  private String statistic(String id, String key) {
    return body.ask(id, "statistics").replaceAll("(?s).*(?:^|;)" + key + "=([^;]*).*", "$1");
  }

  private String ofNamespace(String id, String key) {
    return body.ask(id, "namespace/test").replaceAll("(?s).*(?:^|;)" + key + "=([^;]*).*", "$1");
  }

  private void fill(String through, int records) {
    for (int i = 0; i < records; i++) {
      assertThat(body.write(through, "key-" + i, "v")).isInstanceOf(Write.Acked.class);
    }
  }

  private int found(String through, int records) {
    int found = 0;
    for (int i = 0; i < records; i++) {
      found += body.read(through, "key-" + i) instanceof Read.Found ? 1 : 0;
    }
    return found;
  }

  @Test
  void refusesConnectionsUnlessRunning() {
    assertThat(body.ask("A1", "status")).isEqualTo(ClusterDriver.REFUSED);
    start(false, "A1");
    body.advance(300);
    assertThat(body.ask("A1", "status")).isEqualTo("ok");
    body.stop("A1");
    assertThat(body.ask("A1", "status")).isEqualTo(ClusterDriver.REFUSED);
  }

  @Test
  void statusIsOkBeforeClientsAreServed() {
    start(false, "A1");
    body.advance(300);
    assertThat(body.ask("A1", "partition-generation")).isEqualTo("-1");
    assertThat(body.ask("A1", "cluster-stable:")).isEqualTo("ERROR:7:unstable cluster");
    assertThat(body.write("A1", "key", "v")).isEqualTo(new Write.Rejected(Write.UNAVAILABLE));
  }

  @Test
  void threeServersAgreeOnOneKey() {
    start(false, "A1", "A2", "A3");
    body.advance(3_200);
    assertThat(body.ask("A1", "cluster-stable:size=3"))
        .matches("[1-9A-F][0-9A-F]{1,11}")
        .isEqualTo(body.ask("A2", "cluster-stable:size=3"))
        .isEqualTo(body.ask("A3", "cluster-stable:size=3"));
    assertThat(body.ask("A1", "get-sl")).isEqualTo("A3,A2,A1");
  }

  @Test
  void stopIsDetectedLateAndTriggersMigrations() {
    start(false, "A1", "A2", "A3");
    body.advance(3_200);
    String before = body.ask("A2", "cluster-stable:size=3");
    body.stop("A1");
    body.advance(1_300);
    assertThat(body.ask("A2", "cluster-stable:size=3")).isEqualTo(before);
    body.advance(1_300);
    assertThat(statistic("A2", "cluster_size")).isEqualTo("2");
    assertThat(ofNamespace("A2", "migrate_tx_partitions_initial")).isEqualTo("1421");
    assertThat(ofNamespace("A3", "migrate_tx_partitions_initial")).isEqualTo("1349");
    body.advance(6_000);
    assertThat(body.ask("A2", "cluster-stable:size=2")).doesNotContain("ERROR");
  }

  @Test
  void onlyFileStorageSurvivesRestart() {
    start(true, "A1");
    body.advance(3_000);
    fill("A1", 50);
    body.stop("A1");
    body.advance(2_000);
    start(true, "A1");
    body.advance(3_000);
    assertThat(found("A1", 50)).isEqualTo(50);
    body.stop("A1");
    body.wipe("A1");
    start(true, "A1");
    body.advance(3_000);
    assertThat(found("A1", 50)).isZero();
  }

  @Test
  void killedServerLosesUnflushedWrites() {
    start(true, "A1");
    body.advance(3_000);
    fill("A1", 50);
    body.advance(5_000);
    body.write("A1", "late", "v");
    body.kill("A1");
    body.advance(2_000);
    start(true, "A1");
    body.advance(3_000);
    assertThat(found("A1", 50)).isEqualTo(50);
    assertThat(body.read("A1", "late")).isEqualTo(new Read.NotFound());
  }

  @Test
  void consecutiveNodeLossesLoseRecordsSilently() {
    start(false, "A1", "A2", "A3");
    body.advance(3_200);
    fill("A3", 600);
    for (String id : new String[] {"A1", "A2", "A3"}) {
      assertThat(body.ask(id, "set-config:context=service;migrate-threads=0")).isEqualTo("ok");
    }
    body.stop("A1");
    body.advance(4_000);
    body.stop("A2");
    body.advance(4_000);
    assertThat(found("A3", 600)).isBetween(350, 450);
    assertThat(body.ask("A3", "cluster-stable:size=1")).doesNotContain("ERROR");
    assertThat(statistic("A3", "migrate_partitions_remaining")).isEqualTo("0");
    for (String counter :
        new String[] {"dead_partitions", "unavailable_partitions", "migrate_fresh_partitions"}) {
      assertThat(ofNamespace("A3", counter)).isEqualTo("0");
    }
  }
}
