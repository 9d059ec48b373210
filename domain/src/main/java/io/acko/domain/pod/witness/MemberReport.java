package io.acko.domain.pod.witness;

import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.pod.ClusterKeys;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What one server says about its cluster and its replicas.
 *
 * @param size its {@code cluster_size}
 * @param generation its {@code cluster_generation}, which counts the clusters that it has been in
 * @param minimum its {@code min-cluster-size}
 * @param progress a number that changes while its migrations advance
 */
public record MemberReport(
    String nodeId,
    int size,
    String clusterKey,
    int generation,
    Duration uptime,
    int minimum,
    long progress,
    State state,
    Map<String, NamespaceReport> namespaces) {

  /** The most serious state of any of the server's namespaces. */
  public enum State {
    STABLE,
    MIGRATING,
    /** It migrates, and is about to stop writes or to evict records. */
    CROWDED,
    /** It has to migrate, but has no thread for that. */
    HELD,
    /** It stops writes or evicts records. */
    FULL;

    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The responses of one server process.
   *
   * @param service the response to {@code get-config:context=service}
   * @param stable the response to {@link #stabilityCommand}. That request comes last, so it also
   *     shows a change of the cluster during the others
   */
  public record Responses(
      String node,
      InfoFields statistics,
      InfoFields service,
      Map<String, NamespaceReport.Responses> namespaces,
      String stable) {
    public Responses {
      namespaces = Map.copyOf(namespaces);
    }
  }

  public MemberReport {
    namespaces = Map.copyOf(namespaces);
  }

  /** Returns the command that succeeds if a cluster of this size has no migration left. */
  public static String stabilityCommand(int size) {
    return "cluster-stable:size=" + size + ";ignore-migrations=false";
  }

  /** Returns empty if a response lacks a field. */
  public static Optional<MemberReport> of(Responses responses) {
    InfoFields statistics = responses.statistics();
    boolean isComplete =
        ClusterKeys.isFormed(responses.node())
            && statistics.hex("cluster_key").known().isPresent()
            && Numbers.areIn(
                statistics, "cluster_size", "cluster_generation", "uptime", "system_free_mem_pct")
            && Numbers.areIn(responses.service(), "migrate-threads", "min-cluster-size")
            && responses.namespaces().values().stream()
                .allMatch(NamespaceReport.Responses::isComplete);
    return isComplete ? Optional.of(read(responses)) : Optional.empty();
  }

  private static MemberReport read(Responses responses) {
    InfoFields statistics = responses.statistics();
    int size = Numbers.getInt(statistics, "cluster_size");
    long freeMemory = Numbers.get(statistics, "system_free_mem_pct");
    Map<String, NamespaceReport> namespaces = new TreeMap<>();
    responses
        .namespaces()
        .forEach((name, one) -> namespaces.put(name, NamespaceReport.of(one, size, freeMemory)));
    String key = statistics.values("cluster_key").getFirst();
    return new MemberReport(
        responses.node(),
        size,
        key,
        Numbers.getInt(statistics, "cluster_generation"),
        Duration.ofSeconds(Numbers.get(statistics, "uptime")),
        Numbers.getInt(responses.service(), "min-cluster-size"),
        namespaces.values().stream().mapToLong(NamespaceReport::progress).sum(),
        state(
            List.copyOf(namespaces.values()),
            responses.stable().equals(key),
            Numbers.get(responses.service(), "migrate-threads")),
        namespaces);
  }

  private static State state(List<NamespaceReport> namespaces, boolean isStable, long threads) {
    if (namespaces.stream().anyMatch(NamespaceReport::isFull)) {
      return State.FULL;
    }
    if (isStable && namespaces.stream().noneMatch(NamespaceReport::migrates)) {
      return State.STABLE;
    }
    if (threads == 0) {
      return State.HELD;
    }
    return namespaces.stream().anyMatch(NamespaceReport::isCrowded)
        ? State.CROWDED
        : State.MIGRATING;
  }

  /** Returns how many replicas each write to the namespace gets, if that is certain. */
  public Optional<Integer> replicas(String namespace) {
    return Optional.ofNullable(namespaces.get(namespace)).flatMap(NamespaceReport::replicas);
  }

  /** Returns false if the server does not have the namespace. */
  public boolean has(String namespace, Predicate<NamespaceReport> property) {
    return Optional.ofNullable(namespaces.get(namespace)).filter(property).isPresent();
  }
}
