package io.acko.domain;

import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.NodeInfoQuery;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The info responses of one node. A test can change or omit any value. */
public final class FakeInfoResponses {
  private final int copies;
  private final Map<String, String> facts = new TreeMap<>();

  private FakeInfoResponses(int copies) {
    this.copies = copies;
  }

  /** Returns a member of a stable cluster with the given size and replication factor. */
  public static FakeInfoResponses stable(String id, int size, String key, int copies) {
    FakeInfoResponses server = new FakeInfoResponses(copies);
    server.set("node", id);
    server.set("cluster-name", "demo");
    server.set("build", "8.1.2.0");
    server.set("service-clear-std", "10.0.0.1:3000");
    server.set("partition-generation", "7");

    server.set("namespaces", "test");
    server.statistics(size, key);
    server.namespace("test", size);
    return server;
  }

  private void statistics(int size, String key) {
    set("statistics/cluster_size", String.valueOf(size));
    set("statistics/cluster_key", key);
    set("statistics/cluster_integrity", "true");
    set("statistics/cluster_is_member", "true");
    set("statistics/cluster_generation", "7");
    set("statistics/heartbeat_connections", String.valueOf(size - 1));
    set("statistics/cluster_duplicate_nodes", "null");
    set("statistics/cluster_clock_skew_outliers", "null");
    set("statistics/cluster_clock_skew_ms", "3");
    set("statistics/system_free_mem_pct", "89");
    set("statistics/system_free_mem_kbytes", "89000000");
    set("statistics/migrate_allowed", "true");
    set("statistics/migrate_partitions_remaining", "0");
    set("cluster-stable", key);
  }

  /** Adds a namespace with 1000 records in all. */
  public FakeInfoResponses namespace(String name, int size) {
    String at = "namespace/" + name + "/";
    set(at + "ns_cluster_size", String.valueOf(size));
    set(at + "effective_replication_factor", String.valueOf(Math.min(copies, size)));
    set(at + "replication-factor", String.valueOf(copies));
    set(at + "objects", String.valueOf(Math.min(copies, size) * 1000 / size));
    set(at + "master_objects", String.valueOf(1000 / size));
    set(at + "dead_partitions", "0");
    set(at + "client_write_error", "0");
    set(at + "unavailable_partitions", "0");
    set(at + "migrate_fresh_partitions", "0");
    set(at + "migrate_tx_partitions_remaining", "0");
    set(at + "migrate_rx_partitions_remaining", "0");
    set(at + "clock_skew_stop_writes", "false");
    set(at + "stop_writes", "false");
    set(at + "data_total_bytes", "1000000000");
    set(at + "data_used_bytes", "100000000");
    set(at + "index_used_bytes", "64000");
    set(at + "non_expirable_objects", "0");
    set(at + "storage-engine", "memory");
    set(at + "set_index_used_bytes", "0");
    set(at + "sindex_used_bytes", "0");
    set(at + "data_used_pct", "10");
    set(at + "data_avail_pct", "88");
    set(at + "stop-writes-sys-memory-pct", "90");
    set(at + "storage-engine.stop-writes-avail-pct", "5");
    set(at + "storage-engine.stop-writes-used-pct", "70");
    return this;
  }

  FakeInfoResponses copy() {
    FakeInfoResponses copy = new FakeInfoResponses(copies);
    copy.facts.putAll(facts);
    return copy;
  }

  public FakeInfoResponses set(String fact, String value) {
    facts.put(fact, value);
    if (value.matches("\\d{1,15}")) {
      keepBytesInStep(fact, Long.parseLong(value));
    }
    // A node stores each of its share of records once per replica.
    String at = fact.replace("effective_replication_factor", "");
    if (!at.equals(fact) && value.matches("\\d") && facts.containsKey(at + "master_objects")) {
      long masters = Long.parseLong(facts.get(at + "master_objects"));
      facts.put(at + "objects", String.valueOf(masters * Long.parseLong(value)));
    }
    return this;
  }

  /** A server derives its percentages from the bytes. */
  private void keepBytesInStep(String fact, long value) {
    String at = fact.substring(0, fact.lastIndexOf('/') + 1);
    switch (fact.substring(at.length())) {
      case "storage-engine.data-size", "storage-engine.filesize" ->
          facts.put(at + "data_total_bytes", String.valueOf(value));
      case "data_used_pct" -> putShare(at + "data_used_bytes", value, at + "data_total_bytes");
      case "indexes_memory_used_pct" ->
          putShare(at + "index_used_bytes", value, at + "indexes-memory-budget");
      default -> {}
    }
  }

  private void putShare(String fact, long percent, String whole) {
    if (facts.containsKey(whole)) {
      facts.put(fact, String.valueOf(Long.parseLong(facts.get(whole)) * percent / 100));
    }
  }

  public FakeInfoResponses omit(String fact) {
    facts.remove(fact);
    return this;
  }

  /** Parses the responses for the given number of queried nodes and uptime. */
  AerospikeNodeInfo observed(int asked, Duration up) {
    if (!facts.containsKey("statistics/uptime")) {
      return copy().set("statistics/uptime", String.valueOf(up.toSeconds())).observed(asked, up);
    }
    return new NodeInfoQuery(asked).of(responses(asked)::apply);
  }

  /** Returns the response to each command, for the given number of queried nodes. */
  public UnaryOperator<String> responses(int asked) {
    Map<String, String> answers = new HashMap<>();
    facts.forEach(
        (fact, value) -> {
          if (!fact.contains("/")) {
            answers.put(fact, value);
          }
        });
    answers.put("statistics", joined("statistics/"));
    answers.put("get-config:context=service", joined("service/"));
    String stable = facts.get("cluster-stable");
    if (stable != null) {
      answers.put("cluster-stable:size=" + asked + ";ignore-migrations=false", stable);
    }
    for (String name : facts.getOrDefault("namespaces", "").split(";", -1)) {
      answers.put("get-config:context=namespace;namespace=" + name, joined("config/" + name + "/"));
      answers.put("sets/" + name, facts.getOrDefault("sets/" + name, ""));
      answers.put("namespace/" + name, joined("namespace/" + name + "/"));
    }
    return command -> answers.getOrDefault(command, "ERROR:4:no answer to that");
  }

  private String joined(String prefix) {
    return facts.entrySet().stream()
        .filter(fact -> fact.getKey().startsWith(prefix))
        .map(fact -> fact.getKey().substring(prefix.length()) + "=" + fact.getValue())
        .collect(Collectors.joining(";"));
  }
}
