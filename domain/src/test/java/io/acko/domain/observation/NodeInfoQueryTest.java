package io.acko.domain.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Nodes;
import io.acko.domain.failure.Reading;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeInfoQueryTest {
  private final Map<String, String> server = Nodes.answers("A1", 3, "5EED", 0);

  private AerospikeNodeInfo observe() {
    return new NodeInfoQuery(3)
        .of(command -> server.getOrDefault(command, "ERROR:4:unrecognized command"));
  }

  private ObservedNamespace namespace() {
    return observe().namespaces().known().orElseThrow().get("test");
  }

  private void instead(String command, String reported, String other) {
    String text = server.get(command);
    assertThat(text).contains(reported);
    server.put(command, text.replace(reported, other));
  }

  @Test
  void readsEveryValue() {
    AerospikeNodeInfo node = observe();
    assertThat(node.nodeId().is("A1")).isTrue();
    assertThat(node.clusterName().is("demo")).isTrue();
    assertThat(node.build().is("8.1.2.0")).isTrue();
    assertThat(node.endpoints().is(List.of("10.0.0.1:3000"))).isTrue();
    assertThat(node.membership().size().is(3)).isTrue();
    assertThat(node.membership().key().is("5EED")).isTrue();
    assertThat(node.membership().stability().is(new ClusterStableResponse.Stable(3, "5EED")))
        .isTrue();
    assertThat(node.migrations().partitionGeneration().is(7L)).isTrue();
    assertThat(node.host().uptime().is(Duration.ofSeconds(60))).isTrue();
    assertThat(node.host().clockSkew().is(Duration.ofMillis(3))).isTrue();
    assertThat(node.host().clockOutliers().is(List.of())).isTrue();
    assertThat(node.host().freeMemoryPercent().is(89)).isTrue();
    assertThat(namespace().replicationFactor().is(2)).isTrue();
    assertThat(namespace().objects().is(40L)).isTrue();
    assertThat(namespace().masterObjects().is(20L)).isTrue();
    assertThat(namespace().storage().totalBytes().is(536_870_912L)).isTrue();
    assertThat(namespace().storage().usedBytes().is(4096L)).isTrue();
    assertThat(namespace().storage().usedPercent().is(1)).isTrue();
    assertThat(namespace().storage().usedPercentLimit().is(70)).isTrue();
    assertThat(namespace().storage().availablePercent().is(87)).isTrue();
    assertThat(namespace().storage().availablePercentLimit().is(5)).isTrue();
    assertThat(namespace().storage().systemMemoryPercentLimit().is(90)).isTrue();
    assertThat(unknown(node)).isEmpty();
  }

  /** Lists each info key with the value that is unknown without it. */
  @ParameterizedTest
  @CsvSource({
    "statistics, cluster_size, membership.size",
    "statistics, cluster_key, membership.key",
    "statistics, cluster_integrity, membership.integrity",
    "statistics, cluster_is_member, membership.member",
    "statistics, cluster_duplicate_nodes, membership.duplicateIds",
    "statistics, cluster_generation, membership.generation",
    "statistics, heartbeat_connections, membership.connections",
    "statistics, migrate_allowed, migrations.allowed",
    "statistics, migrate_partitions_remaining, migrations.partitionsRemaining",
    "statistics, uptime, host.uptime",
    "statistics, system_free_mem_pct, host.freeMemoryPercent",
    "statistics, cluster_clock_skew_ms, host.clockSkew",
    "statistics, cluster_clock_skew_outliers, host.clockOutliers",
    "namespace/test, ns_cluster_size, test.clusterSize",
    "namespace/test, effective_replication_factor, test.replicationFactor",
    "namespace/test, ;replication-factor, test.configuredReplicationFactor",
    "namespace/test, ;objects, test.objects",
    "namespace/test, master_objects, test.masterObjects",
    "namespace/test, ;stop_writes, test.stopWrites",
    "namespace/test, clock_skew_stop_writes, test.clockSkewStopWrites",
    "namespace/test, unavailable_partitions, test.partitions.unavailable",
    "namespace/test, dead_partitions, test.partitions.dead",
    "namespace/test, migrate_fresh_partitions, test.partitions.fresh",
    "namespace/test, data_total_bytes, test.storage.totalBytes",
    "namespace/test, data_used_bytes, test.storage.usedBytes",
    "namespace/test, data_used_pct, test.storage.usedPercent",
    "namespace/test, storage-engine.stop-writes-used-pct, test.storage.usedPercentLimit",
    "namespace/test, data_avail_pct, test.storage.availablePercent",
    "namespace/test, storage-engine.stop-writes-avail-pct, test.storage.availablePercentLimit",
    "namespace/test, stop-writes-sys-memory-pct, test.storage.systemMemoryPercentLimit"
  })
  void missingOrMalformedValueAffectsNoOther(String command, String key, String fact) {
    String before = server.get(command);
    for (String odd :
        List.of("other=1;x", key.replace(";", "") + "=-1;x", key.replace(";", "") + "=;x")) {
      instead(command, key + "=", key.startsWith(";") ? ";" + odd + "=" : odd + "=");
      Map<String, String> unknown = unknown(observe());
      assertThat(unknown).as(odd).containsOnlyKeys(fact);
      assertThat(unknown.get(fact)).startsWith(command + " " + key.replace(";", ""));
      server.put(command, before);
    }
    server.put(command, before + ";" + key.replace(";", "") + "=1");
    assertThat(unknown(observe())).as("duplicate key").containsOnlyKeys(fact);
  }

  @ParameterizedTest
  @CsvSource({
    "node, nodeId",
    "cluster-name, clusterName",
    "build, build",
    "service-clear-std, endpoints",
    "partition-generation, migrations.partitionGeneration",
    "cluster-stable:size=3;ignore-migrations=false, membership.stability",
    "smd-show:module=truncate, test.storage.contents.truncations",
    "namespaces, namespaces"
  })
  void failedCommandAffectsOnlyItsValue(String command, String fact) {
    for (String odd : List.of("ERROR:9:timeout", "ERROR::text", "type=unknown", " ")) {
      server.put(command, odd);
      assertThat(unknown(observe())).as(odd).containsOnlyKeys(fact);
    }
  }

  @Test
  void failedStatisticsMakesAllItsValuesUnknown() {
    server.put("statistics", "ERROR:9:timeout");
    assertThat(observe().membership().unknown()).contains("statistics returned ERROR:9:timeout");
    assertThat(unknown(observe())).hasSize(14);
  }

  @Test
  void failedNamespaceQueryKeepsNamespace() {
    server.put("namespaces", "test;other");
    server.put("namespace/other", "type=unknown");
    SortedMap<String, ObservedNamespace> reported = observe().namespaces().known().orElseThrow();
    assertThat(reported).containsOnlyKeys("test", "other");
    assertThat(reported.get("other").stopWrites().unknownReason())
        .contains("namespace/other returned ERROR:20:type=unknown");
    assertThat(reported.get("test").stopWrites().is(false)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"unstable cluster", "cluster not specified size"})
  void unstableClusterIsKnownResult(String why) {
    server.put("cluster-stable:size=3;ignore-migrations=false", "ERROR:7:" + why);
    assertThat(observe().membership().stability().is(new ClusterStableResponse.Unstable(why)))
        .isTrue();
  }

  @Test
  void queriesStabilityForExpectedSize() {
    server.put("cluster-stable:size=4;ignore-migrations=false", "5EED");
    assertThat(
            new NodeInfoQuery(4)
                .of(server::get)
                .membership()
                .stability()
                .is(new ClusterStableResponse.Stable(4, "5EED")))
        .isTrue();
  }

  /** Returns the reason for each unknown value, by path. */
  private static SortedMap<String, String> unknown(AerospikeNodeInfo node) {
    SortedMap<String, String> found = new TreeMap<>();
    collect("", node, found);
    return found;
  }

  private static void collect(String path, Object value, SortedMap<String, String> found) {
    switch (value) {
      case Reading.Unknown<?>(String why) -> found.put(path, why);
      case Reading.Known<?>(Map<?, ?> map) ->
          map.forEach((key, inner) -> collect(key.toString(), inner, found));
      case Record record when !(record instanceof Reading) ->
          Arrays.stream(record.getClass().getRecordComponents())
              .forEach(
                  component ->
                      collect(
                          (path.isEmpty() ? "" : path + ".") + component.getName(),
                          value(record, component),
                          found));
      default -> {}
    }
  }

  private static Object value(Record record, RecordComponent component) {
    try {
      return component.getAccessor().invoke(record);
    } catch (ReflectiveOperationException impossible) {
      throw new AssertionError(impossible);
    }
  }

  @Test
  void overlongVersionAffectsNoOtherValue() {
    server.put("build", "8" + ".1".repeat(1_000_000));
    assertThat(observe().nodeId().is("A1")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ERROR:\r4", "fail=\u2028", "ERROR:\u0085"})
  void recognizesErrorWithUnusualCharacter(String reported) {
    server.put("cluster-name", reported);
    assertThat(observe().clusterName().known()).isEmpty();
  }
}
