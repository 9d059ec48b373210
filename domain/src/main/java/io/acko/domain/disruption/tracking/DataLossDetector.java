package io.acko.domain.disruption.tracking;

import io.acko.domain.disruption.checks.NodeLossChecks;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.FormedCluster;
import io.acko.domain.disruption.facts.HolderFiles;
import io.acko.domain.disruption.facts.NamespaceFacts;
import io.acko.domain.disruption.facts.RecordHolders;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.facts.ServerFate;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.PossibleDataLoss;
import io.acko.domain.status.StableClusterSnapshot;
import io.acko.domain.status.StorageSnapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Detects that records may have been lost, which Community Edition does not report.
 *
 * <p>Whenever the cluster is stable, the operator records its pods, containers and PVCs. This class
 * compares each later observation with that snapshot, and finds three kinds of loss:
 *
 * <ul>
 *   <li>The storage of all replicas of a record is gone.
 *   <li>The cluster served clients while a record had no current, running copy, so the record may
 *       have been overwritten.
 *   <li>Recent writes are lost, for example because servers were killed before they flushed them.
 * </ul>
 */
public final class DataLossDetector {
  private DataLossDetector() {}

  /**
   * Returns a snapshot of the replicas, containers, PVCs and data files of these members. Their
   * migrations must have finished.
   */
  static StorageSnapshot snapshot(SafetyContext context, List<String> members) {
    SortedMap<String, Integer> replicas = new TreeMap<>();
    for (String name : NamespaceFacts.names(context)) {
      List<ObservedNamespace> reported =
          members.stream().flatMap(pod -> namespace(context, pod, name).stream()).toList();
      List<Integer> factors =
          reported.stream().flatMap(one -> one.replicationFactor().known().stream()).toList();
      if (factors.size() == members.size()) {
        // A lower configured factor drops the other replicas at the next rebalance.
        replicas.put(
            name,
            reported.stream()
                .flatMap(one -> one.configuredReplicationFactor().known().stream())
                .reduce(Collections.min(factors), Math::min));
      }
    }
    SortedMap<String, String> containers = new TreeMap<>();
    for (String name : members) {
      context
          .pod(name)
          .flatMap(pod -> pod.containers().containerRunId())
          .ifPresent(id -> containers.put(name, id));
    }
    SortedMap<String, String> pvcs = new TreeMap<>();
    ClusterPvcs.of(context.observed()).all().stream()
        .filter(pvc -> members.contains(pvc.pod()))
        .forEach(pvc -> pvcs.put(pvc.object().ref().name(), pvc.object().uid().text()));
    return new StorageSnapshot(replicas, containers, pvcs, HolderFiles.of(context, members));
  }

  private static Optional<ObservedNamespace> namespace(
      SafetyContext context, String pod, String name) {
    return context
        .node(pod)
        .flatMap(AerospikeNodeInfo::namespaces)
        .known()
        .map(all -> all.get(name));
  }

  /**
   * Returns the loss to report in the status. A loss that the user has accepted is reported only
   * until the cluster is stable.
   *
   * @param context the new observation, with the stable snapshot that was stored before it
   * @param updated the state after this observation
   */
  static Optional<PossibleDataLoss> track(SafetyContext context, DisruptionState updated) {
    PersistedOperatorState stored = context.operatorState();
    Optional<PossibleDataLoss> reported =
        stored.possibleDataLoss().filter(loss -> !hasVolumeReturned(context, loss));
    Optional<PossibleDataLoss> detected =
        stored
            .disruption()
            .lastStable()
            .or(stored.disruption()::holders)
            .flatMap(stable -> detect(context, stable, updated));
    // The status has room for one loss, and an accepted loss must not displace another one.
    boolean isNew =
        detected.isPresent()
            && (reported.isEmpty()
                || isAccepted(context, reported.get())
                || !(isAccepted(context, detected.get())
                    || includes(reported.get(), detected.get())));
    Optional<PossibleDataLoss> latest = isNew ? detected : reported;
    return latest
        .filter(loss -> context.now().isBefore(loss.time().plus(PossibleDataLoss.RETENTION)))
        .filter(loss -> !updated.lostNodes().isEmpty() || !isAccepted(context, loss));
  }

  /**
   * Returns whether enough of the volumes that were reported as lost are back under new PVCs. The
   * report is then dropped. If the loss also has another cause, it is detected again.
   */
  private static boolean hasVolumeReturned(SafetyContext context, PossibleDataLoss loss) {
    return loss.kind() == PossibleDataLoss.Kind.STORAGE_LOST
        && RecordHolders.haveVolumesReturned(context, loss);
  }

  /**
   * Returns whether the loss is accepted. No consent covers the loss of an earlier incident, or the
   * writes that a crash has lost.
   */
  public static boolean isAccepted(SafetyContext context, PossibleDataLoss loss) {
    boolean isOver =
        context.lastStable().stream().anyMatch(stable -> loss.time().isBefore(stable.since()));
    return loss.namespaces().stream()
        .allMatch(
            name ->
                (isOver || loss.kind() == PossibleDataLoss.Kind.RECENT_WRITES)
                    ? context.dataLossOverride().caches().contains(name)
                    : isAccepted(context, name, loss.pods(), loss.kind()));
  }

  /**
   * Returns whether the user has accepted what the absence of these pods does to a namespace.
   * Either the consent names the pods, or it is for a change that has stopped them.
   */
  private static boolean isAccepted(
      SafetyContext context, String namespace, List<String> pods, PossibleDataLoss.Kind kind) {
    DataLossOverride consent = context.dataLossOverride();
    Loss planned = kind == PossibleDataLoss.Kind.OVERWRITTEN ? Loss.UPDATES : Loss.RECORDS;
    return consent.covers(namespace, Loss.onlyOn(pods))
        || (consent.covers(namespace, planned)
            && pods.stream().allMatch(pod -> wasStoppedOnPurpose(context, pod)));
  }

  private static boolean wasStoppedOnPurpose(SafetyContext context, String pod) {
    PersistedOperatorState state = context.operatorState();
    return state.hibernation().isPresent()
        || state.journal().active().stream().anyMatch(entry -> entry.pods().containsKey(pod))
        || state
            .disruption()
            .withLostNodes(NodeLossChecks.lostNodes(context))
            .hasLeftAsPlanned(pod);
  }

  /**
   * Returns whether the loss in the status already covers the loss that was just found, so that the
   * status stays as it is.
   *
   * <p>The status has room for one loss. A loss of recent writes never replaces a more serious
   * loss. A report of overwritten records does replace the report of an earlier incident, because
   * backup retention needs to know when the records were overwritten.
   */
  private static boolean includes(PossibleDataLoss known, PossibleDataLoss found) {
    boolean isSameIncident = known.time().equals(found.time());
    boolean isSmaller = found.kind().compareTo(known.kind()) < 0;
    boolean isRepeated = found.kind() == known.kind() && known.pods().containsAll(found.pods());
    return switch (found.kind()) {
      case RECENT_WRITES -> isSmaller || (isSameIncident && isRepeated);
      case OVERWRITTEN -> isSameIncident && (isSmaller || isRepeated);
      case STORAGE_LOST -> false;
    };
  }

  /**
   * Looks for a loss since the snapshot, from the most serious kind to the least: lost storage,
   * overwritten records, unflushed writes. Lost storage comes last instead if the user has accepted
   * that loss in all affected namespaces.
   */
  private static Optional<PossibleDataLoss> detect(
      SafetyContext context, StableClusterSnapshot stable, DisruptionState updated) {
    SortedMap<String, List<String>> affected = new TreeMap<>();
    RecordHolders holders = RecordHolders.latest(context).orElseThrow();
    for (String name : stable.storage().replicas().keySet()) {
      List<String> lost = withoutRecords(holders, name, updated);
      if (holders.couldHoldAllCopies(lost, name)) {
        affected.put(name, lost);
      }
    }
    Instant time =
        context
            .operatorState()
            .possibleDataLoss()
            .map(PossibleDataLoss::time)
            // Keep the reported time during one incident. Also keep it if the clock was set back,
            // or each reconcile would write a new time to the status.
            .filter(
                known -> stable.since().isBefore(known) || !stable.since().isBefore(context.now()))
            .orElse(context.now());
    Optional<PossibleDataLoss> records = lossOf(affected, time, PossibleDataLoss.Kind.STORAGE_LOST);
    // An accepted loss, such as that of a cache, must not hide a loss in the other namespace.
    return records.isEmpty() || isAccepted(context, records.get())
        ? overwritten(holders, time)
            .or(() -> recentWrites(holders, updated, time))
            .or(() -> records)
        : records;
  }

  /**
   * Returns the holders whose records of a namespace may be gone.
   *
   * <p>A recovery proves only that the cluster has the stored records. If a pod has lost its memory
   * meanwhile, an absent pod may have the last copy of some records in memory. That pod counts as
   * soon as the cluster has recovered without it, because the history then forgets both pods.
   */
  private static List<String> withoutRecords(
      RecordHolders holders, String namespace, DisruptionState updated) {
    List<String> emptied = holders.emptied(namespace, updated.refill());
    if (emptied.isEmpty() || holders.storedReplicas().containsKey(namespace)) {
      return emptied;
    }
    Stream<String> forgotten =
        updated.holders().stream()
            .flatMap(
                later -> holders.pods().stream().filter(pod -> !later.pods().containsKey(pod)));
    return Stream.concat(emptied.stream(), forgotten).distinct().toList();
  }

  /**
   * Finds the namespaces that were served while some stored records had no current, running copy.
   */
  private static Optional<PossibleDataLoss> overwritten(RecordHolders holders, Instant time) {
    SafetyContext context = holders.context();
    List<FormedCluster> formedSince =
        FormedCluster.allOf(context.observed()).stream()
            .filter(cluster -> !cluster.key().equals(holders.snapshot().clusterKey()))
            .toList();
    if (formedSince.isEmpty() || context.operatorState().hibernation().isPresent()) {
      return Optional.empty();
    }
    // Each side of a split may have a copy of every record. It still misses the updates on the
    // other side, and only one version of a record survives when the sides join.
    boolean isSplit =
        formedSince.stream()
                .filter(FormedCluster::isFullyObserved)
                .filter(cluster -> !Collections.disjoint(cluster.pods(), holders.intact()))
                .count()
            > 1;
    SortedMap<String, List<String>> affected = new TreeMap<>();
    for (String name : holders.storedReplicas().keySet()) {
      for (FormedCluster cluster : formedSince) {
        List<String> missed = missedBy(cluster, holders, name);
        boolean lacksRecords =
            holders.couldHoldAllCopies(missed, name) && holders.mayOverwrite(cluster.pods(), name);
        if ((isSplit || lacksRecords)
            && !isAccepted(context, name, missed, PossibleDataLoss.Kind.OVERWRITTEN)) {
          affected.computeIfAbsent(name, _ -> new ArrayList<>()).addAll(missed);
        }
      }
    }
    return lossOf(affected, time, PossibleDataLoss.Kind.OVERWRITTEN);
  }

  /**
   * Returns the pods whose stored records were, or may have been, missing from the cluster while it
   * served clients.
   */
  private static List<String> missedBy(
      FormedCluster cluster, RecordHolders holders, String namespace) {
    // Restarted servers do not report in which order they came back. Unless min-cluster-size
    // prevented it, the first server may have served alone before the operator could see that.
    List<String> intact = holders.intact(namespace);
    int minimum = lowestMinimum(cluster, intact);
    boolean wasUnguarded =
        minimum <= holders.pods().size() - holders.replicas(namespace)
            || mayHaveTakenTurns(holders, minimum);
    return holders.pods().stream()
        .filter(
            pod ->
                !intact.contains(pod)
                    || (cluster.isFullyObserved() && !cluster.pods().contains(pod))
                    || (wasUnguarded && holders.hasStopped(pod)))
        .toList();
  }

  /**
   * Returns how few of the intact holders were enough to form this cluster. A node without records
   * counts towards its own minimum, which the operator or the start script normally raises for
   * that.
   */
  private static int lowestMinimum(FormedCluster cluster, List<String> intact) {
    int others = (int) cluster.pods().stream().filter(pod -> !intact.contains(pod)).count();
    return cluster.nodes().entrySet().stream()
        .mapToInt(
            node ->
                node.getValue().minClusterSize().orElse(1)
                    - (intact.contains(node.getKey()) ? 0 : others))
        .min()
        .orElse(1);
  }

  /**
   * Returns whether two groups of holders may have served one after the other, so that the second
   * group lacked the writes of the first. With two pods, for example, either pod reaches the
   * minimum alone. The operator normally records which pod remains. If all holders have stopped
   * without such a record, it cannot tell which of them served last. That does not apply to the
   * start of a restored cluster, whose pods were never seen to stop.
   */
  private static boolean mayHaveTakenTurns(RecordHolders holders, int minimum) {
    return 2 * minimum <= holders.pods().size()
        && holders.snapshot().sources().isEmpty()
        && !holders.snapshot().clusterKey().equals(StableClusterSnapshot.NEVER_OBSERVED)
        && holders.pods().stream().allMatch(holders::hasStopped);
  }

  /**
   * Finds the namespaces that may have lost recent writes. There are two causes (server 8.1.2):
   *
   * <ul>
   *   <li>Servers were killed. A server acknowledges a write before it flushes the write to disk. A
   *       normal shutdown loses no writes, because the server flushes on SIGTERM.
   *   <li>A pod lost its storage while a restarted pod still lacked the writes of its absence. A
   *       third node has these writes in a partial copy, but the servers can take the restarted
   *       pod's copy for complete, and drop the partial one (partition_balance.c).
   * </ul>
   */
  private static Optional<PossibleDataLoss> recentWrites(
      RecordHolders holders, DisruptionState updated, Instant time) {
    SafetyContext context = holders.context();
    StableClusterSnapshot snapshot = holders.snapshot();
    List<String> stopped = holders.pods().stream().filter(holders::hasStopped).toList();
    List<String> killed = killed(holders);
    boolean allStopped = stopped.size() == snapshot.pods().size();
    SortedMap<String, List<String>> affected = new TreeMap<>();
    for (String name : snapshot.storage().replicas().keySet()) {
      List<String> emptied = holders.emptied(name, updated.refill());
      List<String> behind =
          stopped.stream()
              .filter(pod -> emptied.contains(pod) || context.node(pod).known().isPresent())
              .toList();
      if ((allStopped && !killed.isEmpty()) || holders.couldHoldAllCopies(killed, name)) {
        affected.put(name, killed);
      } else if (!emptied.isEmpty()
          && !holders.couldHoldAllCopies(emptied, name)
          && holders.couldHoldAllCopies(behind, name)
          && context.operatorState().hibernation().isEmpty()) {
        affected.put(name, behind);
      }
    }
    affected.keySet().removeAll(context.dataLossOverride().caches());
    return lossOf(affected, time, PossibleDataLoss.Kind.RECENT_WRITES);
  }

  /**
   * Returns the holders whose servers were killed; empty if none is known to be.
   *
   * <p>A server on a lost Kubernetes node may still run, so it raises no alarm by itself. But if
   * another server was killed, the lost server may have the only copy of that server's last writes.
   * It therefore counts once a cluster has formed without it. The report cannot wait for certainty,
   * because the operator forgets both failures when that cluster has recovered.
   */
  private static List<String> killed(RecordHolders holders) {
    SafetyContext context = holders.context();
    List<FormedCluster> clusters =
        FormedCluster.allOf(context.observed()).stream()
            .filter(FormedCluster::isFullyObserved)
            .toList();
    List<String> killed = new ArrayList<>();
    List<String> leftOut = new ArrayList<>();
    for (String pod : holders.pods()) {
      ServerFate fate = ServerFate.of(context, holders.snapshot(), pod);
      if (fate == ServerFate.KILLED) {
        killed.add(pod);
      } else if (fate == ServerFate.UNKNOWN
          && clusters.stream().anyMatch(cluster -> !cluster.pods().contains(pod))) {
        leftOut.add(pod);
      }
    }
    return killed.isEmpty() ? List.of() : Stream.concat(killed.stream(), leftOut.stream()).toList();
  }

  /** Returns one loss for the affected pods of each namespace; empty if no namespace is listed. */
  private static Optional<PossibleDataLoss> lossOf(
      SortedMap<String, List<String>> affected, Instant time, PossibleDataLoss.Kind kind) {
    List<String> pods =
        affected.values().stream().flatMap(List::stream).distinct().sorted().toList();
    return affected.isEmpty()
        ? Optional.empty()
        : Optional.of(new PossibleDataLoss(List.copyOf(affected.keySet()), pods, time, kind));
  }
}
