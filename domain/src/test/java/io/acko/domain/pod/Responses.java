package io.acko.domain.pod;

import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.pod.witness.MemberReport;
import io.acko.domain.pod.witness.NamespaceReport;
import io.acko.domain.pod.witness.StoredNotes;
import io.acko.domain.pod.witness.StoredWitness;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The info responses of one member of a stable cluster of three, which a test can change. */
public final class Responses {
  public static final String NAMESPACE = "test";

  private static final String STABLE =
      "node=B1;cluster-stable=A0;cluster_size=3;cluster_key=A0;cluster_generation=7;uptime=100;"
          + "system_free_mem_pct=50;migrate-threads=1;min-cluster-size=2;ns_cluster_size=3;"
          + "effective_replication_factor=2;replication-factor=2;migrate_fresh_partitions=0;"
          + "migrate_tx_partitions_remaining=0;migrate_rx_partitions_remaining=0;"
          + "migrate_records_transmitted=0;data_used_pct=10;storage-engine.stop-writes-used-pct=70;"
          + "storage-engine.evict-used-pct=0;stop-writes-sys-memory-pct=90;stop_writes=false;"
          + "hwm_breached=false;write-commit-level-override=all;storage-engine.file[0]=/data;sets=";

  /** The changes after the departure of one pod, once the migrations have ended. */
  public static final String RECOVERED =
      "cluster_size=2;ns_cluster_size=2;cluster_generation=8;cluster_key=B0;cluster-stable=B0";

  private Responses() {}

  public static InfoFields fields(String text) {
    return InfoFields.read(text, ';').known().orElseThrow();
  }

  /** Returns the report after changes of the form {@code KEY=VALUE;...}. A bare key is removed. */
  public static Optional<MemberReport> report(String changes) {
    Map<String, String> values = new TreeMap<>();
    for (String change : (STABLE + ";" + changes).split(";")) {
      String[] parts = change.split("=", 2);
      values.compute(parts[0], (_, _) -> parts.length == 2 ? parts[1] : null);
    }
    InfoFields all =
        fields(values.entrySet().stream().map(String::valueOf).collect(Collectors.joining(";")));
    boolean isMarked = !values.getOrDefault("sets", "").isEmpty();
    return MemberReport.of(
        new MemberReport.Responses(
            values.getOrDefault("node", ""),
            all,
            all,
            Map.of(NAMESPACE, new NamespaceReport.Responses(all, isMarked)),
            values.getOrDefault("cluster-stable", "")));
  }

  public static MemberReport member(String changes) {
    return report(changes).orElseThrow();
  }

  /** Returns the notes with one witness for each file. */
  public static StoredNotes notes(String... witnesses) {
    return new StoredNotes(Stream.of(witnesses).map(StoredWitness::new).toList(), false);
  }
}
