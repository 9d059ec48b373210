package io.acko.domain.observation;

import static io.acko.domain.aerospike.info.InfoCommands.BUILD;
import static io.acko.domain.aerospike.info.InfoCommands.CLUSTER_NAME;
import static io.acko.domain.aerospike.info.InfoCommands.NAMESPACES;
import static io.acko.domain.aerospike.info.InfoCommands.NODE;
import static io.acko.domain.aerospike.info.InfoCommands.PARTITION_GENERATION;
import static io.acko.domain.aerospike.info.InfoCommands.SERVICE_CLEAR_STD;
import static io.acko.domain.aerospike.info.InfoCommands.STATISTICS;

import io.acko.domain.aerospike.info.GetConfigContext;
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.aerospike.info.InfoCommand;
import io.acko.domain.aerospike.info.InfoCommands;
import io.acko.domain.aerospike.info.InfoErrorCode;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.aerospike.info.InfoRequest;
import io.acko.domain.aerospike.info.InfoResponse;
import io.acko.domain.aerospike.info.InfoResponses;
import io.acko.domain.aerospike.info.RunningConfig;
import io.acko.domain.aerospike.info.TruncationCommands;
import io.acko.domain.failure.Reading;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The two info requests that observe one Aerospike node. The second request queries the namespaces
 * that the first request returned. A missing or malformed value is unknown, affects no other value,
 * and is never replaced by a default.
 *
 * @param size the expected cluster size
 */
public record NodeInfoQuery(int size) {
  private static final InfoCommand<InfoFields> SERVICE_CONFIG =
      InfoCommands.getConfig(new GetConfigContext.Service());
  private static final InfoCommand<InfoFields> NETWORK_CONFIG =
      InfoCommands.getConfig(new GetConfigContext.Network());

  /**
   * The operator keeps the configuration of at most this many sets per namespace, to limit its
   * memory use. The sets from the configuration file come first in the server's response.
   */
  private static final int MAX_SET_CONFIGS = 32;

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
        SERVICE_CONFIG,
        NETWORK_CONFIG,
        TruncationCommands.STORED,
        NAMESPACES);
  }

  /** Returns the second request, which is empty if the namespaces are unknown. */
  public InfoRequest second(InfoResponses first) {
    return new InfoRequest(
        first.reading(NAMESPACES).known().orElse(List.of()).stream()
            .<InfoCommand<?>>flatMap(
                name ->
                    Stream.of(
                        InfoCommands.namespace(name),
                        InfoCommands.hasTruncatedSet(name),
                        InfoCommands.histogramWithoutTtls(name),
                        namespaceConfig(name)))
            .toList());
  }

  /** Combines both responses. */
  public AerospikeNodeInfo read(InfoResponses first, InfoResponses second) {
    NodeInfoParser statistics = new NodeInfoParser(first.reading(STATISTICS), STATISTICS.text());
    SortedMap<String, NodeInfoParser> parsers = new TreeMap<>();
    Map<String, Reading<List<InfoFields>>> sets = new TreeMap<>();
    for (String name : first.reading(NAMESPACES).known().orElse(List.of())) {
      sets.put(name, second.reading(InfoCommands.sets(name)));
      InfoCommand<InfoFields> command = InfoCommands.namespace(name);
      parsers.put(name, new NodeInfoParser(second.reading(command), command.text()));
    }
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
        service(statistics, parsers, sets, first, second),
        first.reading(NAMESPACES).map(_ -> namespaces(parsers, sets, first, second)));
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
        statistics.number("cluster_generation"),
        statistics.bool("cluster_integrity"),
        statistics.bool("cluster_is_member"),
        statistics.ids("cluster_duplicate_nodes"),
        statistics.number("heartbeat_connections"),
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
        statistics.count("system_free_mem_kbytes").map(kibibytes -> kibibytes << 10),
        statistics.count("cluster_clock_skew_ms").map(Duration::ofMillis),
        statistics
            .ids("cluster_clock_skew_outliers")
            .map(ids -> ids.equals("null") ? List.of() : List.of(ids.split(",", -1))));
  }

  private static SortedMap<String, ObservedNamespace> namespaces(
      SortedMap<String, NodeInfoParser> parsers,
      Map<String, Reading<List<InfoFields>>> sets,
      InfoResponses first,
      InfoResponses answers) {
    SortedMap<String, ObservedNamespace> namespaces = new TreeMap<>();
    parsers.forEach(
        (name, parser) ->
            namespaces.put(
                name,
                parser.namespace(
                    answers.reading(InfoCommands.hasTruncatedSet(name)).is(true),
                    answers.reading(InfoCommands.histogramWithoutTtls(name)).known().orElse(0L),
                    known(sets, name),
                    ObservedTruncations.of(
                        name, first, answers, Objects.requireNonNull(sets.get(name))),
                    first.reading(InfoCommands.replicas(name)))));
    return Collections.unmodifiableSortedMap(namespaces);
  }

  private static ObservedService service(
      NodeInfoParser node,
      SortedMap<String, NodeInfoParser> namespaces,
      Map<String, Reading<List<InfoFields>>> allSets,
      InfoResponses first,
      InfoResponses second) {
    SortedMap<String, Map<ServiceStatistic, Long>> statistics = new TreeMap<>();
    SortedMap<String, InfoFields> config = new TreeMap<>();
    statistics.put(ObservedService.NODE, node.serviceStatistics(/* sets= */ 0));
    first.reading(SERVICE_CONFIG).known().ifPresent(one -> config.put(RunningConfig.SERVICE, one));
    first.reading(NETWORK_CONFIG).known().ifPresent(one -> config.put(RunningConfig.NETWORK, one));
    namespaces.forEach(
        (name, parser) -> {
          String path = RunningConfig.namespace(name);
          List<InfoFields> sets = known(allSets, name);
          statistics.put(name, parser.serviceStatistics(sets.size()));
          second.reading(namespaceConfig(name)).known().ifPresent(one -> config.put(path, one));
          Stream.concat(
                  sets.stream().limit(MAX_SET_CONFIGS),
                  sets.stream()
                      .filter(set -> setName(set).equals(ObservedNamespace.MISSED_WRITES_SET)))
              .forEach(set -> config.put(path + "/" + setName(set), set));
        });
    return new ObservedService(statistics, new RunningConfig(config));
  }

  private static InfoCommand<InfoFields> namespaceConfig(String name) {
    return InfoCommands.getConfig(new GetConfigContext.Namespace(name));
  }

  private static List<InfoFields> known(
      Map<String, Reading<List<InfoFields>>> sets, String namespace) {
    return Objects.requireNonNull(sets.get(namespace)).known().orElse(List.of());
  }

  private static String setName(InfoFields set) {
    return set.text("set").known().orElse("");
  }
}
