package io.acko.adapters.simulation.aerospike.info;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.aerospike.server.TestMesh;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares info responses with those recorded from server 8.1.2. */
class InfoHandlerTest {
  private final TestMesh lab = TestMesh.measured(5);

  @BeforeEach
  void begin() {
    for (String id : List.of("A1", "A2", "A3")) {
      lab.startWith(id, conf(id));
    }
    lab.reconcileRun(3_000);
  }

  private static String conf(String id) {
    return "logging {\n file /var/log/aerospike/aerospike.log {\n context any info\n }\n"
        + " console {\n context any info\n }\n}\n"
        + TestMesh.conf(id, 2, "memory")
            .replace("  fabric {", "  admin {\n port 3003\n }\n  fabric {")
        + "namespace disk {\n storage-engine device {\n file /data/disk.dat\n filesize 1G\n }\n}\n";
  }

  private String ask(String id, String command) {
    return new InfoHandler(lab.mesh(), lab.server(id), Connections.NONE).answer(command, lab.now());
  }

  @Test
  void responsesMatchRecordings() throws IOException {
    Examples examples = Examples.read("examples.txt");
    assertThat(examples.all()).hasSizeGreaterThan(230);
    assertThat(examples.differences(lab, "A1")).isEmpty();
  }

  @Test
  void setConfigResponsesMatchRecordings() throws IOException {
    Examples examples = Examples.read("set-config.txt");
    assertThat(examples.all()).hasSize(109);
    assertThat(examples.differences(lab, "A1")).isEmpty();
  }

  @Test
  void setsOnlyAlphabeticallyFirstParameter() {
    InfoHandler handler = new InfoHandler(lab.mesh(), lab.server("A1"), Connections.NONE);
    assertThat(
            handler.answer(
                "set-config:context=service;migrate-threads=2;info-threads=7;aaa=1", lab.now()))
        .isEqualTo("ok");
    assertThat(handler.answer("get-config:context=service", lab.now()).split(";"))
        .contains("info-threads=7", "migrate-threads=1");
    assertThat(handler.answer("set-config:context=service;migrate-threads=", lab.now()))
        .isEqualTo("ok");
    assertThat(lab.server("A1").migrateThreads()).isZero();
  }

  @Test
  void statisticsHave85KeysAndAnswerForTheWholeCluster() {
    String[] statistics = ask("A2", "statistics").split(";");
    assertThat(statistics)
        .hasSize(85)
        .contains("cluster_size=3", "cluster_principal=A3", "cluster_integrity=true")
        .contains("cluster_is_member=true", "migrate_allowed=true", "cluster_generation=1");
    assertThat(ask("A1", "namespace/test").split(";")).hasSize(448);
  }

  @Test
  void newNodeReportsNoCluster() {
    TestMesh fresh = TestMesh.measured(6);
    fresh.start("A1").reconcileRun(200);
    InfoHandler handler = new InfoHandler(fresh.mesh(), fresh.server("A1"), Connections.NONE);
    assertThat(handler.answer("statistics", fresh.now()))
        .contains("cluster_size=0;cluster_key=0;cluster_generation=0;cluster_principal=0")
        .contains("cluster_integrity=false;cluster_is_member=false", "migrate_allowed=false");
    assertThat(handler.answer("namespace/test", fresh.now()))
        .startsWith("ns_cluster_size=0;effective_replication_factor=0;")
        .contains("unavailable_partitions=0;");
    assertThat(handler.answer("status", fresh.now())).isEqualTo("ok");
    assertThat(handler.answer("partition-generation", fresh.now())).isEqualTo("-1");
    assertThat(handler.answer("cluster-stable:", fresh.now()))
        .isEqualTo("ERROR:7:unstable cluster");
    assertThat(handler.answer("get-sl", fresh.now())).isEmpty();
    assertThat(handler.answer("peers-clear-std", fresh.now())).isEqualTo("0,3000,[]");
  }

  @Test
  void peersGenerationCountsArrivalsAndDepartures() {
    lab.stop("A3").reconcileRun(3_500);
    assertThat(ask("A1", "peers-clear-std")).isEqualTo("5,3000,[[A2,,[127.0.0.2]]]");
    assertThat(ask("A1", "peers-clear-std:generation=4")).isEqualTo("5,3000,[[A3,,]]");
    assertThat(ask("A1", "alumni-clear-std")).contains("[A3,,]");
    lab.startWith("A3", conf("A3"));
    lab.reconcileRun(2_500);
    assertThat(ask("A1", "peers-generation")).isEqualTo("7");
    lab.stop("A3").reconcileRun(3_500);
    assertThat(ask("A1", "services-alumni-reset")).isEqualTo("ok");
    assertThat(ask("A1", "alumni-clear-std")).doesNotContain("A3");
  }

  @Test
  void rightAfterAReclusterTheClusterIsUnstable() {
    String before = ask("A3", "cluster-stable:size=3");
    assertThat(ask("A3", "recluster:")).isEqualTo("ok");
    assertThat(ask("A3", "cluster-stable:")).isEqualTo("ERROR:7:unstable cluster");
    lab.reconcileRun(500);
    assertThat(ask("A1", "cluster-stable:size=3"))
        .isNotEqualTo(before)
        .isEqualTo(ask("A2", "cluster-stable:size=3"));
  }

  @Test
  void stopWritesFollowsItsThresholdWithinTwelveSeconds() {
    String threshold = "set-config:context=namespace;id=test;stop-writes-avail-pct=";
    assertThat(ask("A1", threshold + "100")).isEqualTo("ok");
    lab.reconcileRun(12_000);
    assertThat(ask("A1", "namespace/test")).contains(";stop_writes=true;");
    assertThat(ask("A1", threshold + "5")).isEqualTo("ok");
    lab.reconcileRun(12_000);
    assertThat(ask("A1", "namespace/test")).contains(";stop_writes=false;");
    assertThat(ask("A1", "namespace/test")).contains(";data_avail_pct=87;");
  }

  @Test
  void twoSeedlessNodesMeetAfterOneTip() {
    TestMesh two = new TestMesh(MeshSettings.measured(), 8);
    two.startWith("A1", TestMesh.conf("A1", 2, "memory").replaceAll("mesh-seed.*", ""));
    two.startWith("A2", TestMesh.conf("A2", 2, "memory").replaceAll("mesh-seed.*", ""));
    two.reconcileRun(4_000);
    assertThat(two.clusterView("A1").size()).isEqualTo(1);
    InfoHandler handler = new InfoHandler(two.mesh(), two.server("A1"), Connections.NONE);
    assertThat(handler.answer("tip:host=127.0.0.2;port=3002", two.now())).isEqualTo("ok");
    two.reconcileRun(7_000);
    assertThat(two.clusterView("A1").size()).isEqualTo(2);
    assertThat(two.clusterView("A2").key()).isEqualTo(two.clusterView("A1").key());
  }

  @Test
  void clustersMergeOnceNamesMatch() {
    TestMesh two = new TestMesh(MeshSettings.measured(), 9);
    two.startWith("A1", TestMesh.conf("A1", 2, "memory"));
    two.startWith("A2", TestMesh.conf("A2", 2, "memory").replace("name lab", "name other"));
    two.reconcileRun(4_000);
    assertThat(two.clusterView("A2").size()).isEqualTo(1);
    InfoHandler handler = new InfoHandler(two.mesh(), two.server("A2"), Connections.NONE);
    handler.answer("set-config:context=service;cluster-name=lab", two.now());
    two.reconcileRun(7_000);
    assertThat(two.clusterView("A1").size()).isEqualTo(2);
  }
}
