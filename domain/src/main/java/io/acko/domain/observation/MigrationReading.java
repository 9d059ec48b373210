package io.acko.domain.observation;

import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.failure.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Records since when the Aerospike nodes have reported the same cluster and the same migration
 * counts. It shows how long ago the migrations have ended, or for how long they have been stalled.
 *
 * <p>The record is kept only in memory. A restarted operator counts from its own first observation,
 * so it waits longer and never shorter.
 *
 * @param members the nodes that have responded and are in a cluster
 * @param since when these nodes first gave these answers
 */
public record MigrationReading(List<Member> members, Instant since) {
  public MigrationReading {
    members = List.copyOf(members);
  }

  /**
   * What one node reports.
   *
   * @param migrating the partitions that each of its namespaces has left to send or receive
   * @param recordsSent the records that its migrations have sent. A large partition can take
   *     minutes, during which only this count shows progress
   * @param paused whether its settings stop migrations. The end of a pause starts a new reading
   */
  public record Member(
      String pod,
      Reading<String> clusterKey,
      Reading<Boolean> allowed,
      Reading<Long> remaining,
      Reading<List<Reading<Long>>> migrating,
      long recordsSent,
      boolean paused) {}

  /** Returns the previous reading if nothing has changed, and otherwise a new reading. */
  public static MigrationReading after(
      Optional<MigrationReading> previous, ObservedCluster observed, Instant now) {
    List<Member> members =
        observed.pods().stream()
            .flatMap(
                pod ->
                    observed.node(pod.name()).known().stream()
                        .filter(node -> node.membership().member().is(true))
                        .map(node -> member(pod.name(), node)))
            .toList();
    return previous
        .filter(one -> one.members.equals(members))
        // A time in the future means that the clock was set back.
        .filter(one -> !one.since.isAfter(now))
        .orElseGet(() -> new MigrationReading(members, now));
  }

  /** Returns whether the answers have been the same for at least this long. */
  public boolean isUnchangedFor(Duration time, Instant now) {
    return !now.isBefore(since.plus(time));
  }

  private static Member member(String pod, AerospikeNodeInfo node) {
    return new Member(
        pod,
        node.membership().key(),
        node.migrations().allowed(),
        node.migrations().partitionsRemaining(),
        node.namespaces()
            .map(all -> all.values().stream().map(one -> one.partitions().migrating()).toList()),
        node.service().statistics().values().stream()
            .mapToLong(all -> all.getOrDefault(ServiceStatistic.MIGRATED_RECORDS, 0L))
            .sum(),
        MigrationRequest.isPaused(node.service().config()));
  }
}
