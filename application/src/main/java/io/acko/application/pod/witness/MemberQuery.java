package io.acko.application.pod.witness;

import io.acko.application.pod.PodPorts;
import io.acko.application.port.pod.PodClock;
import io.acko.application.port.pod.PodNetwork;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.pod.InfoReply;
import io.acko.domain.pod.witness.MemberReport;
import io.acko.domain.pod.witness.MissedWrites;
import io.acko.domain.pod.witness.NamespaceReport;
import io.acko.domain.pod.witness.WitnessRules;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Asks one server for its {@link MemberReport}, on one connection and within one time limit. */
public final class MemberQuery {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final PodNetwork.Connection connection;
  private final PodClock clock;
  private final Duration deadline;

  private MemberQuery(PodNetwork.Connection connection, PodClock clock, Duration deadline) {
    this.connection = connection;
    this.clock = clock;
    this.deadline = deadline;
  }

  /** Returns empty if the server does not respond completely. */
  public static Optional<MemberReport> ask(PodPorts ports, String host) {
    Duration deadline = ports.clock().elapsed().plus(TIMEOUT);
    try (var connection = ports.network().connect(ports.pod().serverOn(host), TIMEOUT)) {
      return new MemberQuery(connection, ports.clock(), deadline)
          .responses()
          .flatMap(MemberReport::of);
    }
  }

  /** Asks the seeds until it has found the other members of a server's cluster. */
  static List<WitnessRules.Peer> otherMembers(PodPorts ports, MemberReport known) {
    List<WitnessRules.Peer> members = new ArrayList<>();
    for (String host : ports.peers()) {
      if (members.size() < known.size() - 1) {
        peer(ports, host)
            .filter(peer -> WitnessRules.isFurtherMember(known, members, peer.report()))
            .ifPresent(members::add);
      }
    }
    return members;
  }

  static Optional<WitnessRules.Peer> peer(PodPorts ports, String host) {
    Instant askedAt = ports.clock().wallTime();
    return ask(ports, host)
        .map(report -> new WitnessRules.Peer(host, report, askedAt, ports.clock().wallTime()));
  }

  private Optional<MemberReport.Responses> responses() {
    Optional<String> node = ask("node").text();
    Optional<InfoFields> statistics = node.flatMap(_ -> ask("statistics").fields());
    Optional<Integer> size = statistics.flatMap(all -> all.number("cluster_size").known());
    Optional<InfoFields> service = size.flatMap(_ -> ask("get-config:context=service").fields());
    var namespaces = service.flatMap(_ -> ask("namespaces").text()).flatMap(this::namespaces);
    return namespaces
        .flatMap(_ -> ask(MemberReport.stabilityCommand(size.orElseThrow())).text())
        .map(
            stable ->
                new MemberReport.Responses(
                    node.orElseThrow(),
                    statistics.orElseThrow(),
                    service.orElseThrow(),
                    namespaces.orElseThrow(),
                    stable));
  }

  private Optional<Map<String, NamespaceReport.Responses>> namespaces(String names) {
    Map<String, NamespaceReport.Responses> all = new TreeMap<>();
    for (String name : Stream.of(names.split(";")).filter(one -> !one.isEmpty()).toList()) {
      Optional<InfoFields> fields = ask("namespace/" + name).fields();
      Optional<String> sets = fields.flatMap(_ -> ask("sets/" + name).text());
      if (sets.isEmpty()) {
        return Optional.empty();
      }
      all.put(
          name,
          new NamespaceReport.Responses(
              fields.orElseThrow(), MissedWrites.cannotBeRuledOut(sets.get())));
    }
    return Optional.of(all);
  }

  private InfoReply ask(String command) {
    Duration left = deadline.minus(clock.elapsed());
    return left.isPositive() ? connection.ask(command, left) : new InfoReply.Silence();
  }
}
