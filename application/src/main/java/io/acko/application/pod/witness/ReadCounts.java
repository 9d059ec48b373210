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
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the records of each partition from all members, for a {@link CountComparison}. */
final class ReadCounts {
  /** The watch of the pod's own server pauses meanwhile. */
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  /** The time for the check after the readings, which are worthless without it. */
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(2);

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
    return isStableMember(server, timeLeft())
        ? ask(server, "node", timeLeft()).text()
        : Optional.empty();
  }

  private boolean isStableMember(PodNetwork.Connection server, Duration within) {
    return cluster.isStill(
        ask(server, MemberReport.stabilityCommand(cluster.size()), within).clusterKey());
  }

  private List<CountComparison.Reading> read(
      PodNetwork.Connection own, List<PodNetwork.Connection> others) {
    List<CountComparison.Reading> readings = new ArrayList<>();
    Optional<PartitionCounts> before = counts(own);
    while (before.isPresent() && readings.size() < CountComparison.LEAD) {
      List<PartitionCounts> theirs =
          fromEach(others, this::counts).stream().flatMap(Optional::stream).toList();
      Optional<PartitionCounts> after =
          theirs.size() == others.size() ? counts(own) : Optional.empty();
      if (after.isPresent()) {
        readings.add(new CountComparison.Reading(before.get(), theirs, after.get()));
      }
      before = after;
    }
    // A member that rebalances lists fewer partitions, which would hide a difference. Each
    // rebalance has a new key, so one check covers all readings.
    List<PodNetwork.Connection> all = Stream.concat(Stream.of(own), others.stream()).toList();
    return readings.isEmpty()
            || fromEach(all, one -> isStableMember(one, CHECK_TIMEOUT)).contains(false)
        ? List.of()
        : readings;
  }

  private <T> List<T> fromEach(
      List<PodNetwork.Connection> servers, Function<PodNetwork.Connection, T> question) {
    return ports
        .network()
        .inParallel(servers.stream().<Supplier<T>>map(one -> () -> question.apply(one)).toList());
  }

  private Optional<PartitionCounts> counts(PodNetwork.Connection server) {
    return ask(server, PartitionCounts.COMMAND, timeLeft())
        .text()
        .flatMap(text -> PartitionCounts.parse(namespace, text));
  }

  private static InfoReply ask(PodNetwork.Connection server, String command, Duration within) {
    return within.isPositive() ? server.ask(command, within) : new InfoReply.Silence();
  }

  private Duration timeLeft() {
    return deadline.minus(ports.clock().elapsed());
  }
}
