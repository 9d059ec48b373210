package io.acko.adapters.simulation.aerospike.info;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.TestMesh;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Surprising set-config behaviour of server 8.1.2. */
class SetConfigTrapsTest {
  private static final String INVALID = "ERROR:4:invalid set-config parameter";

  private final TestMesh lab = TestMesh.measured(7);

  @BeforeEach
  void begin() {
    lab.start("A1", "A2").reconcileRun(3_500);
  }

  private String ask(String id, String command) {
    return new InfoHandler(lab.mesh(), lab.server(id), Connections.NONE).answer(command, lab.now());
  }

  private String set(String change) {
    String context =
        change.startsWith("heartbeat.") || change.startsWith("fabric.") ? "network" : "service";
    return ask("A1", "set-config:context=" + context + ";" + change);
  }

  private String setOfNamespace(String change) {
    return ask("A1", "set-config:context=namespace;namespace=test;" + change);
  }

  @ParameterizedTest
  @CsvSource({
    "batch-max-requests=5K,batch-max-requests=5120",
    "migrate-threads=,migrate-threads=0",
    "batch-max-buffers-per-queue=9999999999,batch-max-buffers-per-queue=9999999999",
    "advertise-ipv6=true,advertise-ipv6=true",
  })
  void acceptsServiceValuesThatStartupRejects(String change, String shown) {
    assertThat(set(change)).isEqualTo("ok");
    assertThat(ask("A1", "get-config:context=service").split(";")).contains(shown);
  }

  @ParameterizedTest
  @CsvSource({
    "defrag-lwm-pct=500,storage-engine.defrag-lwm-pct=500",
    "evict-tenths-pct=abc,evict-tenths-pct=0",
    "nsup-period=2m,nsup-period=120",
    "force-long-queries=true,force-long-queries=true",
    "geo2dsphere-within-max-level=10,geo2dsphere-within.max-level=10",
    "stop-writes-used-pct=60,storage-engine.stop-writes-used-pct=60",
  })
  void acceptsBareNamesAndUncheckedNumbersForNamespaces(String change, String shown) {
    assertThat(setOfNamespace(change)).isEqualTo("ok");
    assertThat(ask("A1", "get-config:context=namespace;namespace=test").split(";")).contains(shown);
  }

  @ParameterizedTest
  @CsvSource({"advertise-ipv6=True", "advertise-ipv6=yes", "advertise-ipv6=1", "nosuch=1"})
  void booleansMustBeLowerCase(String change) {
    assertThat(set(change)).isEqualTo(INVALID);
  }

  @Test
  void nonNumericSetValueIsZero() {
    assertThat(setOfNamespace("set=demo;stop-writes-count=7")).isEqualTo("ok");
    assertThat(setOfNamespace("set=demo;stop-writes-count=abc")).isEqualTo("ok");
    assertThat(ask("A1", "sets/test/demo")).contains("stop-writes-count=0");
  }

  @Test
  void silentlyIgnoresAllButOneParameter() {
    assertThat(set("migrate-threads=3;info-threads=7;nosuch=1")).isEqualTo("ok");
    assertThat(ask("A1", "get-config:context=service").split(";"))
        .contains("info-threads=7", "migrate-threads=1");
  }

  @Test
  void protocolResetIsDynamicOnly() {
    assertThat(set("heartbeat.protocol=reset")).isEqualTo("ok");
    assertThat(ask("A1", "get-config:context=network")).contains("heartbeat.protocol=v3");
  }

  @Test
  void changeIsLocalAndLostOnRestart() {
    assertThat(set("migrate-threads=4")).isEqualTo("ok");
    assertThat(ask("A2", "get-config:context=service")).contains("migrate-threads=1");
    lab.stop("A1").reconcileRun(4_000).start("A1").reconcileRun(3_000);
    assertThat(ask("A1", "get-config:context=service")).contains("migrate-threads=1");
  }

  @Test
  void replicationFactorAppliesAtNextRebalance() {
    assertThat(setOfNamespace("replication-factor=1")).isEqualTo("ok");
    assertThat(ask("A1", "namespace/test")).contains("effective_replication_factor=2");
    assertThat(ask("A2", "set-config:context=namespace;id=test;replication-factor=1"))
        .isEqualTo("ok");
    assertThat(ask("A2", "recluster:")).isEqualTo("ok");
    lab.reconcileRun(500);
    assertThat(ask("A1", "namespace/test")).contains("effective_replication_factor=1");
  }

  @Test
  void mismatchedReplicationFactorStallsRecluster() {
    assertThat(setOfNamespace("replication-factor=1")).isEqualTo("ok");
    assertThat(ask("A2", "recluster:")).isEqualTo("ok");
    lab.reconcileRun(20_000);
    assertThat(ask("A1", "cluster-stable:")).isEqualTo("ERROR:7:unstable cluster");
    assertThat(ask("A2", "recluster:")).isEqualTo("ERROR::unknown");
  }
}
