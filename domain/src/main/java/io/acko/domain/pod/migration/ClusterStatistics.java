package io.acko.domain.pod.migration;

import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.pod.InfoReply;
import java.time.Duration;
import java.util.Optional;

/**
 * What a server reports about its cluster and its migrations.
 *
 * @param size the number of Aerospike nodes in the cluster; 0 if the server has no cluster
 * @param uptime the agent's clock. Unlike the agent's own time, it continues when the agent is
 *     killed
 * @param migrates whether the server has partitions left to send or to receive
 * @param records on this server; 0 if it does not report them
 */
public record ClusterStatistics(
    long size, String key, Duration uptime, boolean migrates, long records) {
  public static final String COMMAND = "statistics";

  /**
   * Reads the reply to {@link #COMMAND}. The result is empty if a value other than the records is
   * malformed.
   */
  public static Optional<ClusterStatistics> in(InfoReply reply) {
    return reply.fields().flatMap(ClusterStatistics::in);
  }

  private static Optional<ClusterStatistics> in(InfoFields fields) {
    Optional<Long> size = Numerals.decimal(fields, "cluster_size");
    Optional<String> key = fields.text("cluster_key").known().filter(Numerals::isHex);
    Optional<Long> uptime = Numerals.decimal(fields, "uptime");
    Optional<Long> remaining = Numerals.decimal(fields, "migrate_partitions_remaining");
    if (size.isEmpty() || key.isEmpty() || uptime.isEmpty() || remaining.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new ClusterStatistics(
            size.get(),
            key.get(),
            Duration.ofSeconds(uptime.get()),
            remaining.get() > 0,
            Numerals.decimal(fields, "objects").orElse(0L)));
  }
}
