package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Reason;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The ways in which the servers of a cluster currently refuse client requests or drop records.
 *
 * <p>Many faults show only as a rising error counter. This state therefore also keeps the last
 * response of each server, to compare it with the next one.
 *
 * <p>The state is kept only in memory, because storing counters would cost a status write for each
 * reading. A restarted operator starts with the faults that the status lists.
 *
 * @param readings the last response of each pod
 * @param steadySince since when all pods have been ready and have formed the same stable cluster;
 *     empty if they do not
 * @param formingSince since when each pod has been trying to form a cluster with the others
 * @param waitingSince since when each pod has had one of the {@link WaitingServers}
 * @param at when the nodes had answered
 */
public record ServiceState(
    List<ServiceFault> faults,
    SortedMap<String, AerospikeNodeInfo> readings,
    Optional<Instant> steadySince,
    RecentInserts inserts,
    SortedMap<String, Instant> formingSince,
    SortedMap<String, Instant> waitingSince,
    Instant at) {
  /** The state before the first reading. */
  public static final ServiceState NONE =
      new ServiceState(
          List.of(),
          Collections.emptySortedMap(),
          /* steadySince= */ Optional.empty(),
          RecentInserts.NONE,
          /* formingSince= */ Collections.emptySortedMap(),
          /* waitingSince= */ Collections.emptySortedMap(),
          Instant.EPOCH);

  /**
   * How long a started server may need to find the others. That normally takes a few seconds, but
   * CoreDNS caches a missing or outdated address of a pod for up to 30 seconds by default.
   */
  public static final Duration TIME_TO_JOIN = Duration.ofSeconds(30);

  /**
   * How long requests can still fail because of a node that has joined or left, after the cluster
   * has become stable. A write that waits for a stopped replica is counted only when it times out.
   */
  private static final Duration TIME_TO_SETTLE = Duration.ofSeconds(30);

  public ServiceState {
    faults = List.copyOf(faults);
    readings = ImmutableSortedMap.copyOf(readings);
    formingSince = ImmutableSortedMap.copyOf(formingSince);
    waitingSince = ImmutableSortedMap.copyOf(waitingSince);
  }

  /**
   * Compares the new responses of the servers with the responses in this state, and returns the new
   * state.
   */
  ServiceState after(ObservedCluster observed, Instant now) {
    Optional<Instant> steady = steadySinceAfter(observed, now);
    boolean stayedSteady = steady.isPresent() && steady.equals(steadySince);
    List<ServiceFault> found = new ArrayList<>();
    SortedMap<String, AerospikeNodeInfo> read = new TreeMap<>();
    for (ObservedPod pod : observed.pods()) {
      String name = pod.name();
      if (observed.node(name) instanceof Reading.Known(var node)) {
        read.put(name, node);
        for (String namespace : node.service().statistics().keySet()) {
          found.addAll(new ServiceChecks(observed, this, name, namespace, stayedSteady, now).run());
        }
      } else {
        Optional.ofNullable(readings.get(name)).ifPresent(last -> read.put(name, last));
        // After a server has stopped, its storage is still full, but its faults about connections
        // and queues have ended.
        boolean hasStopped = pod.server().isKnownToBeDown();
        ofSilentPod(observed.status(), name, now).stream()
            .filter(fault -> !hasStopped || fault.stopsWrites())
            .forEach(found::add);
      }
    }
    // The record counts are inexact while nodes come and go.
    RecentInserts added = steady.isPresent() ? inserts.after(read.values(), now) : inserts;
    return new ServiceState(
        found, read, steady, added, forming(observed, now), waiting(observed, now), now);
  }

  private Optional<Instant> steadySinceAfter(ObservedCluster observed, Instant now) {
    if (!observed.pods().stream().allMatch(pod -> isStable(observed, pod))) {
      return Optional.empty();
    }
    // A restarted operator has no earlier reading, but the status has the last stable cluster.
    Optional<Instant> earlier =
        readings.isEmpty()
            ? storedSteadySince(observed)
            : steadySince.filter(
                _ -> observed.pods().stream().allMatch(pod -> hasSameKey(observed, pod.name())));
    return earlier.filter(now::isAfter).or(() -> Optional.of(now));
  }

  private static Optional<Instant> storedSteadySince(ObservedCluster observed) {
    return observed
        .storedState()
        .disruption()
        .lastStable()
        .filter(
            stable ->
                observed.pods().stream()
                    .allMatch(pod -> observed.clusterKey(pod.name()).is(stable.clusterKey())))
        .map(StableClusterSnapshot::since);
  }

  private boolean hasSameKey(ObservedCluster observed, String pod) {
    AerospikeNodeInfo last = readings.get(pod);
    return last != null
        && observed.node(pod).map(node -> node.membership().key()).is(last.membership().key());
  }

  /** Returns whether the counters in this state include all failures of the last cluster change. */
  boolean hasSettled() {
    return steadySince.filter(since -> !at.isBefore(since.plus(TIME_TO_SETTLE))).isPresent();
  }

  private SortedMap<String, Instant> forming(ObservedCluster observed, Instant now) {
    SortedMap<String, AerospikeNodeInfo> nodes = new TreeMap<>();
    observed.pods().stream()
        .filter(pod -> !pod.terminating())
        .forEach(
            pod ->
                observed.node(pod.name()).known().ifPresent(node -> nodes.put(pod.name(), node)));

    SortedMap<String, Instant> since = new TreeMap<>();
    nodes.forEach(
        (pod, node) -> {
          if (isForming(node, nodes.values())) {
            // A new cluster key shows that the previous attempt has ended between the readings.
            AerospikeNodeInfo last = readings.getOrDefault(pod, node);
            boolean sameAttempt = last.membership().key().equals(node.membership().key());
            since.put(pod, sameAttempt ? formingSince.getOrDefault(pod, now) : now);
          }
        });
    return since;
  }

  private SortedMap<String, Instant> waiting(ObservedCluster observed, Instant now) {
    SortedMap<String, Instant> since = new TreeMap<>();
    observed.pods().stream()
        .map(ObservedPod::name)
        .filter(pod -> WaitingServers.isWaiting(observed, pod))
        .forEach(pod -> since.put(pod, waitingSince.getOrDefault(pod, now)));
    return since;
  }

  /**
   * Returns whether a server has not rebalanced, or its cluster has no majority of the responding
   * servers. A server does not count if min-cluster-size or a duplicate node ID keeps it out, or if
   * it has only just started.
   */
  private static boolean isForming(
      AerospikeNodeInfo node, Collection<AerospikeNodeInfo> responding) {
    ObservedMembership membership = node.membership();
    // If the minimum is unknown, it is the likely reason why a server is in no cluster at all.
    boolean awaitsMinimum =
        node.minClusterSize()
            .map(minimum -> minimum > responding.size())
            .orElse(membership.size().is(0));
    if (hasJustStarted(node)
        || awaitsMinimum
        || membership.duplicateIds().map(ObservedMembership.NO_DUPLICATES::equals).is(false)) {
      return false;
    }
    long expected = responding.stream().filter(one -> !hasJustStarted(one)).count();
    return node.migrations().allowed().is(false)
        || membership.size().map(size -> 2L * size <= expected).is(true);
  }

  private static boolean hasJustStarted(AerospikeNodeInfo node) {
    return node.host().uptime().map(time -> time.compareTo(TIME_TO_JOIN) <= 0).is(true);
  }

  /** Returns a fault of a namespace on a pod. */
  public Optional<ServiceFault> fault(Reason reason, String pod, String namespace) {
    return faults.stream()
        .filter(
            one ->
                one.reason() == reason
                    && one.pod().equals(pod)
                    && one.namespace().equals(namespace))
        .findFirst();
  }

  /**
   * Returns the earlier faults of a pod that does not respond. They are kept, because nothing shows
   * that they have ended.
   */
  private List<ServiceFault> ofSilentPod(ClusterStatus status, String pod, Instant now) {
    if (readings.containsKey(pod)) {
      return faults.stream().filter(fault -> fault.pod().equals(pod)).toList();
    }
    List<ServiceFault> stored = new ArrayList<>();
    status
        .namespaces()
        .forEach(
            (name, namespace) -> {
              if (namespace.stopWritesPods().contains(pod)) {
                Reason reason = namespace.stopWrites().orElse(Reason.LIMIT_REACHED);
                stored.add(
                    new ServiceFault(reason, pod, name, reason.meaning(), reason.advice(), now));
              }
            });
    return stored;
  }

  /** Returns whether the pod serves, and its node reports a stable cluster without migrations. */
  public static boolean isStable(ObservedCluster observed, ObservedPod pod) {
    return pod.isServerReady()
        && !pod.terminating()
        && observed
            .node(pod.name())
            .flatMap(node -> node.membership().stability())
            .map(ClusterStableResponse.Stable.class::isInstance)
            .is(true);
  }
}
