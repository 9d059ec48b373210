package io.acko.application.pod.migration;

import io.acko.application.pod.PodPorts;
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.pod.PodIdentity;
import io.acko.domain.pod.migration.ClusterStatistics;
import io.acko.domain.pod.speed.ClientLatency;
import io.acko.domain.pod.speed.ClusterLoad;
import io.acko.domain.pod.speed.NamespaceLoad;
import io.acko.domain.pod.speed.SpeedSteps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The connections over which an agent reads the load of all members during one migration. */
final class WatchedMembers implements AutoCloseable {
  /** A member that takes longer leaves the agent too little time to react to its write queue. */
  private static final Duration TIMEOUT = SpeedSteps.PERIOD;

  /** The name of an absent pod can delay each search until its timeout. */
  private static final Duration SEARCH_PAUSE = Duration.ofSeconds(2);

  private final PodPorts ports;
  private final ClusterStatistics cluster;

  /** By node ID, because two names can lead to one server. */
  private final SortedMap<String, Member> members = new TreeMap<>();

  private Duration nextSearch = Duration.ZERO;

  private record Member(String id, String host, ServerSettings server, List<String> namespaces) {}

  /**
   * The responses of one member.
   *
   * @param latency see {@link ClientLatency}
   */
  private record Report(Member member, List<NamespaceLoad> namespaces, Duration latency) {}

  /**
   * One reading of the members.
   *
   * @param isComplete whether every member has responded
   * @param sending the partitions that the pod's own server is sending now
   */
  record Round(ClusterLoad load, boolean isComplete, long sending) {}

  WatchedMembers(PodPorts ports, ClusterStatistics cluster) {
    this.ports = ports;
    this.cluster = cluster;
  }

  Round read() {
    if (members.size() < cluster.size() && ports.clock().elapsed().compareTo(nextSearch) >= 0) {
      search();
    }
    List<Report> reports = inParallel(members.values(), WatchedMembers::report);
    List<Member> answered = reports.stream().map(Report::member).toList();
    List.copyOf(members.values()).stream()
        .filter(one -> !answered.contains(one))
        .forEach(this::drop);
    ClusterLoad load =
        new ClusterLoad(
            ports.clock().elapsed(),
            reports.stream().flatMap(report -> report.namespaces().stream()).toList(),
            reports.stream()
                .map(Report::latency)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO));
    long sending =
        reports.stream()
            .filter(report -> report.member().host().equals(PodIdentity.LOOPBACK))
            .flatMap(report -> report.namespaces().stream())
            .mapToLong(NamespaceLoad::sending)
            .sum();
    return new Round(load, reports.size() >= cluster.size(), sending);
  }

  private void search() {
    List<String> hosts =
        Stream.concat(Stream.of(PodIdentity.LOOPBACK), ports.peers().stream())
            .filter(host -> members.values().stream().noneMatch(one -> one.host().equals(host)))
            .toList();
    for (Member found : inParallel(hosts, this::connect)) {
      if (members.putIfAbsent(found.id(), found) != null) {
        found.server().connection().close();
      }
    }
    nextSearch = ports.clock().elapsed().plus(SEARCH_PAUSE);
  }

  private Optional<Member> connect(String host) {
    HostAndPort address =
        host.equals(PodIdentity.LOOPBACK) ? ports.pod().ownServer() : ports.pod().serverOn(host);
    ServerSettings server =
        new ServerSettings(ports.network().connect(address, TIMEOUT), () -> TIMEOUT);
    Optional<Member> member =
        server
            .cluster()
            .filter(other -> other.key().equals(cluster.key()))
            .flatMap(_ -> server.ask("node").text())
            .flatMap(id -> server.namespaces().map(names -> new Member(id, host, server, names)));
    if (member.isEmpty()) {
      server.connection().close();
    }
    return member;
  }

  private static Optional<Report> report(Member member) {
    List<NamespaceLoad> namespaces = new ArrayList<>();
    for (String name : member.namespaces()) {
      Optional<InfoFields> fields = member.server().ask("namespace/" + name).fields();
      if (fields.isEmpty()) {
        return Optional.empty();
      }
      namespaces.add(NamespaceLoad.of(fields.get()));
    }
    return member
        .server()
        .ask(ClientLatency.COMMAND)
        .text()
        .map(response -> new Report(member, namespaces, ClientLatency.in(response)));
  }

  private <A, T> List<T> inParallel(Collection<A> subjects, Function<A, Optional<T>> call) {
    List<Supplier<Optional<T>>> calls =
        subjects.stream().<Supplier<Optional<T>>>map(subject -> () -> call.apply(subject)).toList();
    return ports.network().inParallel(calls).stream().flatMap(Optional::stream).toList();
  }

  private void drop(Member member) {
    member.server().connection().close();
    members.remove(member.id());
  }

  @Override
  public void close() {
    List.copyOf(members.values()).forEach(this::drop);
  }
}
