package io.acko.domain;

import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.NodeInfoQuery;
import java.util.HashMap;
import java.util.Map;

/** Builds observed Aerospike nodes from realistic info responses. */
public final class Nodes {
  private static final String NAMESPACE =
      "ns_cluster_size=3;effective_replication_factor=2;objects=40;master_objects=20;"
          + "dead_partitions=0;unavailable_partitions=0;clock_skew_stop_writes=false;"
          + "stop_writes=false;data_total_bytes=536870912;data_used_bytes=4096;data_used_pct=1;"
          + "migrate_tx_partitions_remaining=0;migrate_rx_partitions_remaining=0;"
          + "index_used_bytes=2560;non_expirable_objects=0;set_index_used_bytes=0;sindex_used_bytes=0;"
          + "data_avail_pct=87;migrate_fresh_partitions=0;replication-factor=2;"
          + "stop-writes-sys-memory-pct=90;storage-engine.stop-writes-avail-pct=5;"
          + "storage-engine.stop-writes-used-pct=70";

  private Nodes() {}

  /** Returns a healthy cluster member with the given pending migrations. */
  public static AerospikeNodeInfo node(String id, int size, String key, long migrations) {
    return new NodeInfoQuery(size).of(answers(id, size, key, migrations)::get);
  }

  /** Returns that node's responses by command, as a mutable map. */
  public static Map<String, String> answers(String id, int size, String key, long migrations) {
    Map<String, String> answers = new HashMap<>();
    answers.put("node", id);
    answers.put("cluster-name", "demo");
    answers.put("build", "8.1.2.0");
    answers.put("service-clear-std", "10.0.0.1:3000");
    answers.put("partition-generation", "7");
    answers.put("replicas", "test:0,2,8A==,Dw==");
    answers.put("namespaces", "test");
    answers.put("namespace/test", NAMESPACE);
    answers.put("sets/test", "");
    answers.put("smd-show:module=truncate", "<empty>");
    answers.put(
        "cluster-stable:size=" + size + ";ignore-migrations=false",
        migrations == 0 ? key : "ERROR:7:unstable cluster");
    answers.put(
        "statistics",
        "cluster_size=%d;cluster_key=%s;cluster_integrity=true;cluster_is_member=true;"
                .formatted(size, key)
            + "cluster_duplicate_nodes=null;cluster_clock_skew_outliers=null;cluster_clock_skew_ms=3;uptime=60;"
            + "cluster_generation=7;heartbeat_connections=%d;".formatted(size - 1)
            + "system_free_mem_kbytes=89000000;system_free_mem_pct=89;migrate_allowed=true;migrate_partitions_remaining="
            + migrations);
    return answers;
  }
}
