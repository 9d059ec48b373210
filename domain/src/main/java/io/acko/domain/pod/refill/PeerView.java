package io.acko.domain.pod.refill;

import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.pod.InfoReply;
import io.acko.domain.pod.witness.NamespaceReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What another Aerospike node reports about its cluster.
 *
 * @param stability its response to {@link RefillCommand.Authorization#stabilityQuery}
 * @param hasSkippedRecords whether a migration has left out a record that it could not read
 */
public record PeerView(
    int clusterSize, String clusterKey, String stability, boolean hasSkippedRecords) {
  /** The longest time for the connection to one peer and all of its responses. */
  public static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final Pattern ADDRESS = Pattern.compile("(.+):([0-9]{1,5})");

  /** Returns the address in {@code HOST:PORT}. A peer without a valid address counts as silent. */
  public static Optional<HostAndPort> address(String peer) {
    Matcher parts = ADDRESS.matcher(peer);
    return parts.matches()
        ? Optional.of(new HostAndPort(parts.group(1), Integer.parseInt(parts.group(2))))
        : Optional.empty();
  }

  /**
   * Returns the view, or empty if a response is missing or incomplete.
   *
   * @param namespaces the responses to {@code namespace/NAME}, requested after the stability
   */
  public static Optional<PeerView> of(
      InfoReply statistics, InfoReply stability, List<InfoReply> namespaces) {
    Optional<InfoFields> fields = statistics.fields();
    Optional<Integer> size = fields.flatMap(all -> all.number("cluster_size").known());
    Optional<String> key = fields.flatMap(all -> all.hex("cluster_key").known());
    List<InfoFields> known = namespaces.stream().flatMap(one -> one.fields().stream()).toList();
    boolean hasSkipped = known.stream().anyMatch(NamespaceReport::hasSkippedRecords);
    return size.isPresent() && key.isPresent() && known.size() == namespaces.size()
        ? stability
            .text()
            .map(response -> new PeerView(size.get(), key.get(), response, hasSkipped))
        : Optional.empty();
  }
}
