package io.acko.domain.disruption.tracking;

import io.acko.domain.disruption.facts.NamespacePresence;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.records.FormedCluster;
import io.acko.domain.disruption.records.NamespaceRecords;
import io.acko.domain.disruption.records.NamespaceReports;
import io.acko.domain.disruption.records.ServerFate;
import io.acko.domain.disruption.records.StoreInspection;
import io.acko.domain.disruption.records.StoreState;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.placement.Placement;
import io.acko.domain.placement.Placements;
import io.acko.domain.status.NamespaceHistory;
import io.acko.domain.status.StableClusterSnapshot;
import io.acko.domain.status.Store;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Applies the rules of {@link Placements} to what one observation shows about an Aerospike
 * namespace. Each method returns the next history of that namespace.
 */
final class PlacementTracker {
  private PlacementTracker() {}

  /**
   * Remembers that the servers keep fewer replicas than before. That still counts if they stop, or
   * if the user raises the factor again.
   *
   * <p>The lower factor does not apply to a pod that was already away. For example, two of five
   * pods are away, and the factor is lowered from 3 to 2. The two pods left while each record had
   * three copies, so the other three have every record.
   */
  static NamespaceHistory withLoweredFactor(SafetyContext facts, NamespaceRecords records) {
    NamespaceReports reports = records.reports();
    int factor = reports.factorOfServers().orElse(Integer.MAX_VALUE);
    Set<String> hadLeft = facts.operatorState().disruption().lostNodes().keySet();
    Placements placements = records.history().placements();
    for (Placement earlier : records.history().placements().all()) {
      List<String> mayBeMembers =
          earlier.stores().stream()
              .filter(pod -> !hadLeft.contains(pod) || reports.hasPartitions(pod))
              .toList();
      if (factor < earlier.copies() && factor <= mayBeMembers.size()) {
        placements = placements.remember(mayBeMembers, factor);
      }
    }
    return records.history().withPlacements(placements);
  }

  /**
   * Remembers that a server was killed while it may still have been filled. It has then lost the
   * records of its last second, however old they are, and their senders may have dropped their own
   * copies (server 8.1.2). Some records therefore have one copy less, as if its store were gone.
   */
  static NamespaceHistory withInterruptedFills(SafetyContext facts, NamespaceRecords records) {
    NamespaceHistory history = records.history();
    List<String> interrupted =
        records.holders().stream().filter(pod -> wasKilledInFill(facts, records, pod)).toList();
    // Each server has lost other records, so none of them can stand in for another.
    Placements placements = history.placements();
    for (String pod : interrupted) {
      placements = placements.and(placements.without(List.of(pod)));
    }
    return records.isProtected() ? history.withPlacements(placements) : history;
  }

  /** A server that has returned on its own files is also sent the records that it lacks. */
  private static boolean wasKilledInFill(
      SafetyContext facts, NamespaceRecords records, String pod) {
    return (records.fate(pod) == ServerFate.KILLED && hasJoinedSinceStable(facts, records, pod))
        || records.inspect(pod).filter(StoreInspection::mayHaveLostMigratedRecords).isPresent();
  }

  private static boolean hasJoinedSinceStable(
      SafetyContext facts, NamespaceRecords records, String pod) {
    Store store = records.history().stores().get(pod);
    return store != null
        && facts.lastStable().stream()
            .anyMatch(one -> one.server(pod).map(store.server()::isOtherProcessThan).orElse(true));
  }

  /**
   * Remembers each cluster that has formed, and each pod that may have joined one. A pod that has
   * returned without its records has a new store, and its former store is subtracted.
   *
   * <p>A cluster without any intact holder is ignored, such as a new pod that serves alone. If no
   * intact holder is left, that cluster is where the namespace begins. Its members then count with
   * one copy, because each of them may have served alone at first.
   */
  static NamespaceHistory withClusters(SafetyContext facts, NamespaceRecords records) {
    NamespaceReports reports = records.reports();
    List<String> intact = records.intact();
    List<FormedCluster> all = FormedCluster.allOf(facts.observed());
    List<FormedCluster> clusters =
        all.stream()
            .filter(
                one ->
                    intact.isEmpty()
                        ? one.isFullyObserved()
                        : !Collections.disjoint(one.pods(), intact))
            .toList();
    List<String> members =
        clusters.stream().flatMap(one -> reports.podsWithIt(one.pods()).stream()).toList();
    List<String> newcomers =
        Stream.concat(members.stream(), UnseenMembers.of(facts, records, all).stream())
            .filter(pod -> !records.holders().contains(pod))
            .toList();
    // A server that is being stopped still responds, but it is not the successor of its store.
    List<String> returnedEmpty =
        records.gone().stream()
            .filter(members::contains)
            .filter(pod -> facts.pod(pod).filter(ObservedPod::isServerStarted).isPresent())
            .toList();

    int factor = intact.isEmpty() ? 1 : reports.factor();
    Placements placements =
        records
            .history()
            .placements()
            .joinedBy(newcomers, factor)
            .without(returnedEmpty)
            .joinedBy(returnedEmpty, factor);
    for (FormedCluster cluster : clusters) {
      List<String> withNamespace = reports.podsWithIt(cluster.pods());
      if (cluster.isFullyObserved()
          && withNamespace.equals(reports.podsThatMayHaveIt(cluster.pods()))) {
        placements = placements.remember(withNamespace, factor);
      }
    }
    List<String> withNewStore =
        placements.stores().stream()
            .filter(pod -> newcomers.contains(pod) || returnedEmpty.contains(pod))
            .toList();
    return records
        .history()
        .withPlacements(placements)
        .withStores(StoreTracker.presentStores(facts.observed(), records, withNewStore));
  }

  /**
   * Forgets the earlier placements if the cluster has recovered: it has every record that still
   * exists, and has finished its migrations. It may still lack a pod, but it survives the next
   * failure.
   */
  static NamespaceHistory withRecovery(SafetyContext facts, NamespaceRecords records) {
    NamespaceHistory history = records.history();
    Optional<FormedCluster> settled =
        FormedCluster.settled(facts.observed())
            .filter(cluster -> !cluster.key().equals(history.clusterKey()));
    if (settled.isEmpty()) {
      return history;
    }
    List<String> members = records.reports().podsWithIt(settled.get().pods());
    Optional<Placements> recovered =
        records
            .reports()
            .replicasOn(members)
            .flatMap(replicas -> records.remaining().afterMigrations(members, replicas));
    if (recovered.isEmpty()) {
      return history;
    }
    return new NamespaceHistory(
            settled.get().key(), facts.now(), recovered.get(), filledStores(facts, records))
        .withStores(StoreTracker.presentStores(facts.observed(), records, members));
  }

  /**
   * Returns the stores that have been part of a stable cluster. Only they have older copies that
   * are worth waiting for after a loss.
   */
  private static SortedMap<String, Store> filledStores(
      SafetyContext facts, NamespaceRecords records) {
    Set<String> members = facts.lastStable().map(one -> one.pods().keySet()).orElse(Set.of());
    SortedMap<String, Store> stores = new TreeMap<>(records.history().stores());
    stores.keySet().removeIf(pod -> !members.contains(pod) && !records.wasLeftBehind(pod));
    return stores;
  }

  /**
   * Starts the history again with a stable cluster. That cluster has every pod that counts, so any
   * record that it lacks is lost or given up. A pod that the spec ignores keeps its store, because
   * ignoring a pod does not give up its older copies.
   *
   * @return a history without stores if the namespace is gone, or if its removal has begun
   */
  static NamespaceHistory atStableCluster(
      SafetyContext facts, NamespaceRecords records, StableClusterSnapshot stable) {
    List<String> members = records.reports().podsThatMayHaveIt(facts.members());
    if (members.isEmpty()
        || !(members.equals(facts.members())
            || NamespacePresence.isInSpec(facts, records.name()))) {
      return NamespaceHistory.startingAt(facts.now());
    }
    SortedMap<String, Store> ignored = filledStores(facts, records);
    ignored.keySet().retainAll(facts.topology().pods());
    ignored
        .keySet()
        .removeIf(
            pod ->
                facts.members().contains(pod)
                    || !records.isProtected()
                    || records.state(pod) == StoreState.GONE);
    return records
        .reports()
        .replicasOn(members)
        .map(
            replicas ->
                new NamespaceHistory(
                        stable.clusterKey(),
                        stable.since(),
                        Placements.of(members, replicas),
                        ignored)
                    .withStores(StoreTracker.presentStores(facts.observed(), records, members)))
        .orElse(records.history());
  }
}
