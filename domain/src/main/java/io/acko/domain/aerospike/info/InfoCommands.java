package io.acko.domain.aerospike.info;

import io.acko.domain.failure.Reading;
import java.math.BigInteger;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The info commands that the operator sends, each with the parser of its response. */
public final class InfoCommands {

  /** The access addresses that the server advertises to clients. */
  public static final InfoCommand<List<HostAndPort>> SERVICE_CLEAR_STD =
      new InfoCommand<>(InfoText.of("service-clear-std"), HostAndPort::readAll);

  /** Clears the list of former cluster members. */
  public static final InfoCommand<OkResponse> SERVICES_ALUMNI_RESET =
      new InfoCommand<>(InfoText.of("services-alumni-reset"), InfoValueParser::ok);

  /** Goes to a pod's agent instead of its server. */
  public static final InfoCommand<String> AGENT_STATE =
      new InfoCommand<>(InfoText.of("state"), InfoValueParser::nonBlank);

  public static final InfoCommand<String> BUILD =
      new InfoCommand<>(InfoText.of("build"), InfoValueParser::version);

  /** The node id, in uppercase hex without leading zeros. */
  public static final InfoCommand<String> NODE =
      new InfoCommand<>(InfoText.of("node"), InfoValueParser::hex);

  public static final InfoCommand<String> CLUSTER_NAME =
      new InfoCommand<>(InfoText.of("cluster-name"), InfoValueParser::nonBlank);

  /** The namespace names, in configuration order. */
  public static final InfoCommand<List<String>> NAMESPACES =
      new InfoCommand<>(
          InfoText.of("namespaces"),
          text ->
              InfoValueParser.nonBlank(text).flatMap(names -> InfoValueParser.list(names, ';')));

  /** The statistics of the Aerospike node. */
  public static final InfoCommand<InfoFields> STATISTICS =
      new InfoCommand<>(InfoText.of("statistics"), text -> InfoFields.read(text, ';'));

  /**
   * The number of rebalances. Before the first rebalance, the value is -1 and clients cannot
   * connect yet.
   */
  public static final InfoCommand<Long> PARTITION_GENERATION =
      new InfoCommand<>(InfoText.of("partition-generation"), InfoValueParser::generation);

  /**
   * Triggers a rebalance with a new cluster key. Send it to all Aerospike nodes: the principal runs
   * it, and the others respond {@link InfoErrorCode#NOT_PRINCIPAL}.
   */
  public static final InfoCommand<OkResponse> RECLUSTER =
      new InfoCommand<>(InfoText.of("recluster:"), InfoValueParser::ok);

  /** Matches a set whose time of truncation ({@code truncate_lut}) is not 0. */
  private static final Pattern TRUNCATED = Pattern.compile(":truncate_lut=[1-9]");

  /**
   * Matches a TTL histogram in which only the first bucket has records. That bucket counts the
   * records without a TTL, and the records that expire within one second.
   */
  private static final Pattern ONLY_FIRST_SECOND =
      Pattern.compile(":bucket-width=1:buckets=(\\d{1,18}),[0,]+$");

  private InfoCommands() {}

  /**
   * Returns the command that checks whether a namespace has only records without a TTL, according
   * to the server's last TTL histogram. If so, the result is the number of these records. If any
   * record had a TTL, the result is 0.
   *
   * <p>The server builds the histogram at its start and once per {@code nsup-hist-period}, unless
   * the namespace is empty (server 8.1.2).
   */
  public static InfoCommand<Long> histogramWithoutTtls(String namespace) {
    return new InfoCommand<>(
        InfoText.of("histogram:namespace=%s;type=ttl", namespace),
        text ->
            new Reading.Known<>(
                ONLY_FIRST_SECOND
                    .matcher(text)
                    .results()
                    .mapToLong(match -> Long.parseLong(match.group(1)))
                    .sum()));
  }

  /** Returns the command for the statistics and the configuration of a namespace. */
  public static InfoCommand<InfoFields> namespace(String name) {
    return new InfoCommand<>(InfoText.of("namespace/%s", name), text -> InfoFields.read(text, ';'));
  }

  /**
   * Returns the command that tells whether a set of a namespace was truncated since the server
   * started.
   */
  public static InfoCommand<Boolean> hasTruncatedSet(String namespace) {
    return new InfoCommand<>(
        InfoText.of("sets/%s", namespace),
        text -> new Reading.Known<>(TRUNCATED.matcher(text).find()));
  }

  /** Returns the command for the statistics and the configuration of each set of a namespace. */
  public static InfoCommand<List<InfoFields>> sets(String namespace) {
    return new InfoCommand<>(
        InfoText.of("sets/%s", namespace),
        text ->
            new Reading.Known<>(
                Stream.of(text.split(";", -1))
                    .filter(set -> !set.isEmpty())
                    .flatMap(set -> InfoFields.read(set, ':').known().stream())
                    .toList()));
  }

  /**
   * Returns the {@code cluster-stable} command, which yields the cluster key if this Aerospike node
   * sees a cluster of this size without migrations.
   */
  public static InfoCommand<String> clusterStable(int size) {
    return new InfoCommand<>(
        InfoText.of("cluster-stable:size=%s;ignore-migrations=false", size), InfoValueParser::hex);
  }

  /**
   * Returns the command that removes heartbeat seeds. A removed Aerospike node can still rejoin
   * through its own seeds. If one address is not a seed, the command fails but still removes the
   * others.
   */
  public static InfoCommand<OkResponse> tipClear(List<HostAndPort> seeds) {
    return new InfoCommand<>(
        InfoText.of(
            "tip-clear:host-port-list=%s",
            seeds.stream().map(HostAndPort::text).collect(Collectors.joining(","))),
        InfoValueParser::ok);
  }

  /**
   * Returns the command that reads one part of the running configuration. Log levels are returned
   * in lowercase.
   */
  public static InfoCommand<InfoFields> getConfig(GetConfigContext context) {
    return switch (context) {
      case GetConfigContext.Service _ -> fields(InfoText.of("get-config:context=service"));
      case GetConfigContext.Network _ -> fields(InfoText.of("get-config:context=network"));
      case GetConfigContext.Namespace(String name) ->
          fields(InfoText.of("get-config:context=namespace;namespace=%s", name));
      // get-config has no context for logging. The response is misc:INFO;alloc:INFO;...
      case GetConfigContext.LogSink(int id) ->
          new InfoCommand<>(
              InfoText.of("log/%s", id),
              text -> InfoFields.read(text.replace(':', '=').toLowerCase(Locale.ROOT), ';'));
    };
  }

  private static InfoCommand<InfoFields> fields(InfoText command) {
    return new InfoCommand<>(command, text -> InfoFields.read(text, ';'));
  }

  /**
   * Returns the command that changes one parameter or log level. The server also responds {@code
   * ok} to some invalid values, so the caller must read the value back.
   */
  public static InfoCommand<OkResponse> change(SetConfigCommand command) {
    return new InfoCommand<>(command.command(), InfoValueParser::ok);
  }

  /**
   * Returns the command that reads which partitions have a replica on this Aerospike node. The
   * result has one bit per partition.
   *
   * <p>For each namespace, the server responds with {@code NAME:REGIME,COUNT}, followed by base64
   * bitmaps: one for the partitions whose first replica the node holds, one for the second replica,
   * and so on.
   */
  public static InfoCommand<BigInteger> replicas(String namespace) {
    return new InfoCommand<>(
        InfoText.of("replicas"),
        text ->
            Stream.of(text.split(";", -1))
                .filter(entry -> entry.startsWith(namespace + ":"))
                .findFirst()
                .map(InfoCommands::bitmaps)
                .orElseGet(() -> new Reading.Unknown<>("has no namespace " + namespace)));
  }

  private static Reading<BigInteger> bitmaps(String entry) {
    try {
      return new Reading.Known<>(
          Stream.of(entry.split(",", -1))
              .skip(2)
              .map(bitmap -> new BigInteger(1, Base64.getDecoder().decode(bitmap)))
              .reduce(BigInteger.ZERO, BigInteger::or));
    } catch (IllegalArgumentException _) {
      return new Reading.Unknown<>("has a malformed bitmap");
    }
  }
}
