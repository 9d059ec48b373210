package io.acko.application.pod.witness;

import io.acko.application.pod.PodPorts;
import io.acko.application.port.pod.PodNetwork;
import io.acko.domain.pod.InfoReply;
import io.acko.domain.pod.witness.ClusterSighting;
import io.acko.domain.pod.witness.CountComparison;
import io.acko.domain.pod.witness.MemberReport;
import io.acko.domain.pod.witness.PartitionCounts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the records of each partition from all members, for a {@link CountComparison}. */
final class ReadCounts {
  /** The watch of the pod's own server pauses meanwhile. */
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

  private final PodPorts ports;
  private final String namespace;
  private final ClusterSighting cluster;
  private final Duration deadline;

  ReadCounts(PodPorts ports, String namespace, ClusterSighting cluster) {
    this.ports = ports;
    this.namespace = namespace;
    this.cluster = cluster;
    this.deadline = ports.clock().elapsed().plus(TIMEOUT);
  }

  /** Returns as many readings as a comparison needs at least, or fewer if a member is slow. */
  List<CountComparison.Reading> run() {
    Map<String, PodNetwork.Connection> others = new TreeMap<>();
    try (PodNetwork.Connection own =
        ports.network().connect(ports.pod().ownServer(), CONNECT_TIMEOUT)) {
      nodeIdOfMember(own).ifPresent(ownId -> connectToMembers(ownId, others));
      return others.size() == cluster.size() - 1
          ? read(own, List.copyOf(others.values()))
          : List.of();
    } finally {
      others.values().forEach(PodNetwork.Connection::close);
    }
  }

  /** Names can share a server, so the members are told apart by their IDs. */
  private void connectToMembers(String ownId, Map<String, PodNetwork.Connection> byNodeId) {
    for (String host : ports.peers()) {
      if (byNodeId.size() < cluster.size() - 1 && timeLeft().isPositive()) {
        PodNetwork.Connection peer =
            ports.network().connect(ports.pod().serverOn(host), CONNECT_TIMEOUT);
        nodeIdOfMember(peer)
            .filter(id -> !id.equals(ownId) && !byNodeId.containsKey(id))
            .ifPresentOrElse(id -> byNodeId.put(id, peer), peer::close);
      }
    }
  }

  private Optional<String> nodeIdOfMember(PodNetwork.Connection server) {
    return isStableMember(server) ? ask(server, "node").text() : Optional.empty();
  }

  private boolean isStableMember(PodNetwork.Connection server) {
    return cluster.isStill(ask(server, MemberReport.stabilityCommand(cluster.size())).clusterKey());
  }

  private List<CountComparison.Reading> read(
      PodNetwork.Connection own, List<PodNetwork.Connection> others) {
    List<CountComparison.Reading> readings = new ArrayList<>();
    Optional<PartitionCounts> before = counts(own);
    while (before.isPresent() && readings.size() < CountComparison.LEAD) {
      List<PartitionCounts> theirs = others.stream().flatMap(one -> counts(one).stream()).toList();
      Optional<PartitionCounts> after = counts(own);
      // A member that rebalances lists fewer partitions, which would hide a difference.
      if (after.isEmpty()
          || theirs.size() < others.size()
          || !others.stream().allMatch(this::isStableMember)
          || !isStableMember(own)) {
        break;
      }
      readings.add(new CountComparison.Reading(before.get(), theirs, after.get()));
      before = after;
    }
    return readings;
  }

  private Optional<PartitionCounts> counts(PodNetwork.Connection server) {
    return ask(server, PartitionCounts.COMMAND)
        .text()
        .flatMap(text -> PartitionCounts.parse(namespace, text));
  }

  private InfoReply ask(PodNetwork.Connection server, String command) {
    Duration left = timeLeft();
    return left.isPositive() ? server.ask(command, left) : new InfoReply.Silence();
  }

  private Duration timeLeft() {
    return deadline.minus(ports.clock().elapsed());
  }
}
