package io.acko.domain.observation;

import static io.acko.domain.aerospike.info.InfoCommands.BUILD;
import static io.acko.domain.aerospike.info.InfoCommands.CLUSTER_NAME;
import static io.acko.domain.aerospike.info.InfoCommands.NAMESPACES;
import static io.acko.domain.aerospike.info.InfoCommands.NODE;
import static io.acko.domain.aerospike.info.InfoCommands.PARTITION_GENERATION;
import static io.acko.domain.aerospike.info.InfoCommands.SERVICE_CLEAR_STD;
import static io.acko.domain.aerospike.info.InfoCommands.STATISTICS;

import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.aerospike.info.InfoCommand;
import io.acko.domain.aerospike.info.InfoCommands;
import io.acko.domain.aerospike.info.InfoErrorCode;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.aerospike.info.InfoRequest;
import io.acko.domain.aerospike.info.InfoResponse;
import io.acko.domain.aerospike.info.InfoResponses;
import io.acko.domain.failure.Reading;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The two info requests that observe one Aerospike node. The second queries the namespaces that the
 * first returned. A missing or malformed value is unknown, affects no other value, and is never
 * replaced by a default.
 *
 * @param size the expected cluster size
 */
public record NodeInfoQuery(int size) {

  /** Returns the first request. */
  public InfoRequest first() {
    return InfoRequest.of(
        NODE,
        CLUSTER_NAME,
        BUILD,
        SERVICE_CLEAR_STD,
        STATISTICS,
        PARTITION_GENERATION,
        InfoCommands.replicas(""),
        stable(),
        NAMESPACES);
  }

  /** Returns the second request, which is empty if the namespaces are unknown. */
  public InfoRequest second(InfoResponses first) {
    return new InfoRequest(
        first.reading(NAMESPACES).known().orElse(List.of()).stream()
            .<InfoCommand<?>>flatMap(
                name -> Stream.of(InfoCommands.namespace(name), InfoCommands.hasTruncatedSet(name)))
            .toList());
  }

  /** Combines both responses. */
  public AerospikeNodeInfo read(InfoResponses first, InfoResponses second) {
    NodeInfoParser statistics = new NodeInfoParser(first.reading(STATISTICS), STATISTICS.text());
    return new AerospikeNodeInfo(
        first.reading(NODE),
        first.reading(CLUSTER_NAME),
        first.reading(BUILD),
        first
            .reading(SERVICE_CLEAR_STD)
            .map(endpoints -> endpoints.stream().map(HostAndPort::text).toList()),
        membership(statistics, first),
        new ObservedMigrations(
            statistics.bool("migrate_allowed"),
            statistics.count("migrate_partitions_remaining"),
            first.reading(PARTITION_GENERATION)),
        host(statistics),
        first.reading(NAMESPACES).map(names -> namespaces(names, first, second)));
  }

  /** Runs both requests against an in-process server. */
  public AerospikeNodeInfo of(UnaryOperator<String> server) {
    InfoResponses first = first().runAgainst(server);
    return read(first, second(first).runAgainst(server));
  }

  private InfoCommand<String> stable() {
    return InfoCommands.clusterStable(size);
  }

  private ObservedMembership membership(NodeInfoParser statistics, InfoResponses first) {
    return new ObservedMembership(
        statistics.number("cluster_size"),
        statistics.hex("cluster_key"),
        statistics.bool("cluster_integrity"),
        statistics.bool("cluster_is_member"),
        statistics.ids("cluster_duplicate_nodes"),
        stability(first));
  }

  private Reading<ClusterStableResponse> stability(InfoResponses answers) {
    return switch (answers.to(stable())) {
      case InfoResponse.Value<String>(String key) ->
          new Reading.Known<>(new ClusterStableResponse.Stable(size, key));
      case InfoResponse.Rejected<String>(InfoErrorCode code, String text)
          when code.equals(InfoErrorCode.CLUSTER_KEY_MISMATCH) ->
          new Reading.Known<>(new ClusterStableResponse.Unstable(text));
      case InfoResponse.Rejected<String> _, InfoResponse.Unparsable<String> _ ->
          new Reading.Unknown<>(answers.reading(stable()).unknownReason().orElse(""));
    };
  }

  private static AerospikeProcessInfo host(NodeInfoParser statistics) {
    return new AerospikeProcessInfo(
        statistics.count("uptime").map(Duration::ofSeconds),
        statistics.percent("system_free_mem_pct"),
        statistics.count("cluster_clock_skew_ms").map(Duration::ofMillis),
        statistics.count("cluster_clock_skew_stop_writes_sec").map(Duration::ofSeconds));
  }

  private static SortedMap<String, ObservedNamespace> namespaces(
      List<String> names, InfoResponses first, InfoResponses answers) {
    SortedMap<String, ObservedNamespace> namespaces = new TreeMap<>();
    for (String name : names) {
      InfoCommand<InfoFields> command = InfoCommands.namespace(name);
      namespaces.put(
          name,
          new NodeInfoParser(answers.reading(command), command.text())
              .namespace(
                  answers.reading(InfoCommands.hasTruncatedSet(name)).is(true),
                  answers.reading(InfoCommands.fullSets(name)).known().orElse(List.of()),
                  first.reading(InfoCommands.replicas(name))));
    }
    return Collections.unmodifiableSortedMap(namespaces);
  }
}
