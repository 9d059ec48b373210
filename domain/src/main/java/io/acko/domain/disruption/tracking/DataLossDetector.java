package io.acko.domain.disruption.tracking;

import io.acko.domain.disruption.checks.NodeLossChecks;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.records.FormedCluster;
import io.acko.domain.disruption.records.NamespaceRecords;
import io.acko.domain.disruption.records.ServerFate;
import io.acko.domain.disruption.records.StoreInspection;
import io.acko.domain.placement.Placement;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.NamespaceHistory;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.PossibleDataLoss;
import io.acko.domain.status.StableClusterSnapshot;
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
 * <p>It looks for three kinds of loss in the {@link NamespaceRecords} of each namespace:
 *
 * <ul>
 *   <li>The storage of all replicas of a record is gone.
 *   <li>The cluster served clients while a record had no current, running copy, so the record may
 *       have been overwritten.
 *   <li>Recent writes are lost, for example because servers were killed before they flushed them.
 * </ul>
 *
 * <p>It also reports the {@link UnseenLosses} that the servers show.
 */
public final class DataLossDetector {
  private DataLossDetector() {}

  /**
   * Returns the loss to report in the status, which is either a new one or the one that the status
   * already has.
   *
   * @param context the new observation, with a history that has not dropped any store yet
   */
  static Optional<PossibleDataLoss> toReport(SafetyContext context) {
    PersistedOperatorState stored = context.operatorState();
    Optional<PossibleDataLoss> reported =
        stored.possibleDataLoss().filter(loss -> !hasVolumeReturned(context, loss));
    Optional<PossibleDataLoss> detected = detect(context, reported);
    // The status has room for one loss, and an accepted loss must not displace another one.
    boolean isNew =
        detected.isPresent()
            && (reported.isEmpty()
                || isAccepted(context, reported.get())
                || !(isAccepted(context, detected.get())
                    || includes(reported.get(), detected.get())));
    return isNew ? detected : reported;
  }

  /**
   * Returns whether the status keeps a report. A loss that the user has accepted is reported only
   * until the cluster is stable.
   *
   * @param context the facts from which the loss was detected
   * @param updated the state after this observation
   */
  static boolean lasts(PossibleDataLoss loss, SafetyContext context, DisruptionState updated) {
    return context.now().isBefore(loss.time().plus(PossibleDataLoss.RETENTION))
        && (!updated.lostNodes().isEmpty() || !isAccepted(context, loss));
  }

  /**
   * Returns whether enough of the volumes that were reported as lost are back under new PVCs. The
   * report is then dropped. If the loss also has another cause, it is detected again. Only a loss
   * since the cluster was last stable can end in this way.
   */
  private static boolean hasVolumeReturned(SafetyContext context, PossibleDataLoss loss) {
    Optional<StableClusterSnapshot> stable =
        context.lastStable().filter(one -> !loss.time().isBefore(one.since()));
    return loss.kind() == PossibleDataLoss.Kind.STORAGE_LOST
        && stable.isPresent()
        && loss.namespaces().stream()
            .map(context.records()::of)
            .allMatch(
                one -> one.filter(all -> hasCopiesAgain(all, loss, stable.get())).isPresent());
  }

  private static boolean hasCopiesAgain(
      NamespaceRecords records, PossibleDataLoss loss, StableClusterSnapshot stable) {
    List<String> stillLost =
        loss.pods().stream()
            .filter(
                pod -> records.inspect(pod).filter(StoreInspection::hasRetainedVolume).isEmpty())
            .toList();
    return stillLost.size() < loss.pods().size()
        && stillLost.size() < stable.replicas().getOrDefault(records.name(), 1);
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
   * Looks for a loss, from the most serious kind to the least: lost storage, overwritten records,
   * unflushed writes. Lost storage comes last instead if the user has accepted that loss in all
   * affected namespaces.
   */
  private static Optional<PossibleDataLoss> detect(
      SafetyContext context, Optional<PossibleDataLoss> reported) {
    Instant time = timeOfIncident(context);
    Optional<PossibleDataLoss> records = lostStorage(context, reported, time);
    // An accepted loss, such as that of a cache, must not hide a loss in the other namespace.
    return records.isEmpty() || isAccepted(context, records.get())
        ? unseen(context, reported, time)
            .or(() -> overwritten(context, time))
            .or(() -> recentWrites(context, time))
            .or(() -> records)
        : records;
  }

  /** The servers show no cause, so a loss that is reported for this incident stays. */
  private static Optional<PossibleDataLoss> unseen(
      SafetyContext context, Optional<PossibleDataLoss> reported, Instant time) {
    SortedMap<String, List<String>> affected = UnseenLosses.of(context);
    boolean isReported =
        reported
            .filter(
                loss ->
                    loss.time().equals(time) && loss.kind() != PossibleDataLoss.Kind.RECENT_WRITES)
            .filter(loss -> loss.namespaces().containsAll(affected.keySet()))
            .isPresent();
    return lossOf(affected, time, PossibleDataLoss.Kind.STORAGE_LOST)
        .filter(loss -> !isReported && !hibernates(context) && !isAccepted(context, loss));
  }

  /**
   * Keeps the reported time during one incident. It also keeps it if the clock was set back, or
   * each reconcile would write a new time to the status.
   */
  private static Instant timeOfIncident(SafetyContext context) {
    Instant start =
        context
            .lastStable()
            .map(StableClusterSnapshot::since)
            .or(
                () ->
                    context.records().all().stream().map(one -> one.history().since()).findFirst())
            .orElse(context.now());
    return context
        .operatorState()
        .possibleDataLoss()
        .map(PossibleDataLoss::time)
        .filter(known -> start.isBefore(known) || !start.isBefore(context.now()))
        .orElse(context.now());
  }

  /**
   * Finds the namespaces in which the stores that may be lost could have all copies of a record.
   */
  private static Optional<PossibleDataLoss> lostStorage(
      SafetyContext context, Optional<PossibleDataLoss> reported, Instant time) {

    SortedMap<String, List<String>> affected = new TreeMap<>();
    for (NamespaceRecords records : namespacesToKeep(context)) {
      List<String> lost = records.mayBeLost();
      if (records.couldHoldAllCopies(lost)) {
        affected.put(
            records.name(),
            Stream.concat(lost.stream(), records.returnedEmpty().stream()).toList());
      }
    }
    // The history drops the stores of pods that have returned empty, but their loss still counts.
    Optional<PossibleDataLoss> earlier =
        reported
            .filter(loss -> loss.kind() == PossibleDataLoss.Kind.STORAGE_LOST)
            .filter(loss -> loss.time().equals(time) && !isAccepted(context, loss));
    return lossOf(affected, time, PossibleDataLoss.Kind.STORAGE_LOST)
        .map(found -> isAccepted(context, found) ? found : earlier.map(found::and).orElse(found));
  }

  /** A hibernation starts only if the user has accepted the loss of what is not stored. */
  private static List<NamespaceRecords> namespacesToKeep(SafetyContext context) {
    return hibernates(context) ? context.records().stored() : context.records().all();
  }

  private static boolean hibernates(SafetyContext context) {
    return context.operatorState().hibernation().isPresent();
  }

  /**
   * Finds the namespaces that were served while some stored records had no current, running copy.
   */
  private static Optional<PossibleDataLoss> overwritten(SafetyContext context, Instant time) {
    if (hibernates(context)) {
      return Optional.empty();
    }
    List<FormedCluster> clusters = FormedCluster.allOf(context.observed());
    SortedMap<String, List<String>> affected = new TreeMap<>();
    for (NamespaceRecords records : context.records().all()) {
      String name = records.name();
      List<FormedCluster> formedSince =
          clusters.stream()
              .filter(cluster -> !cluster.key().equals(records.history().clusterKey()))
              .filter(_ -> records.isStored())
              .toList();
      // Each side of a split may have a copy of every record. It still misses the updates on the
      // other side, and only one version of a record survives when the sides join.
      boolean isSplit =
          formedSince.stream()
                  .filter(FormedCluster::isFullyObserved)
                  .filter(cluster -> !Collections.disjoint(cluster.pods(), records.intact()))
                  .count()
              > 1;
      for (FormedCluster cluster : formedSince) {
        List<String> missed = missedBy(cluster, records);
        boolean lacksRecords =
            records.couldHoldAllCopies(missed) && records.mayBeOverwrittenBy(cluster.pods());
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
  private static List<String> missedBy(FormedCluster cluster, NamespaceRecords records) {
    List<String> intact = records.intact();
    List<String> mayHaveReturnedLate =
        wasUnguarded(cluster, records)
            ? records.stopped().stream()
                .filter(pod -> records.inspect(pod).filter(StoreInspection::hasRejoined).isEmpty())
                .toList()
            : List.of();
    return records.holders().stream()
        .filter(
            pod ->
                !intact.contains(pod)
                    || (cluster.isFullyObserved() && !cluster.pods().contains(pod))
                    || mayHaveReturnedLate.contains(pod))
        .toList();
  }

  /**
   * Returns whether the minimum of these servers was too low to keep an incomplete cluster from
   * forming. Restarted servers do not report in which order they came back, so such a cluster may
   * have served before the operator could see it.
   */
  private static boolean wasUnguarded(FormedCluster cluster, NamespaceRecords records) {
    List<String> intact = records.intact();
    for (Placement placement : records.history().placements().all()) {
      List<String> counting = placement.stores().stream().filter(intact::contains).toList();
      if (lowestMinimum(cluster, counting) <= placement.stores().size() - placement.copies()) {
        return true;
      }
    }
    return mayHaveTakenTurns(records, lowestMinimum(cluster, intact));
  }

  /**
   * Returns how few of the intact holders were enough to form this cluster. A node without records
   * counts towards its own minimum, which the operator or the pod normally raises for that.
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
  private static boolean mayHaveTakenTurns(NamespaceRecords records, int minimum) {
    NamespaceHistory history = records.history();
    return 2 * minimum <= records.holders().size()
        && history.placements().all().size() == 1
        && !history.clusterKey().equals(NamespaceHistory.NEVER_OBSERVED)
        && records.stopped().equals(records.holders());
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
  private static Optional<PossibleDataLoss> recentWrites(SafetyContext context, Instant time) {
    SortedMap<String, List<String>> affected = new TreeMap<>();
    for (NamespaceRecords records : namespacesToKeep(context)) {
      List<String> stopped = records.stopped();
      List<String> killed = killed(context, records);
      List<String> emptied = records.mayBeLost();
      List<String> behind =
          stopped.stream()
              .filter(pod -> emptied.contains(pod) || context.node(pod).known().isPresent())
              .toList();
      boolean allStopped = stopped.equals(records.holders());
      if ((allStopped && !killed.isEmpty()) || records.couldHoldAllCopies(killed)) {
        affected.put(records.name(), killed);
      } else if (!emptied.isEmpty()
          && !records.couldHoldAllCopies(emptied)
          && records.couldHoldAllCopies(behind)
          && !hibernates(context)) {
        affected.put(records.name(), behind);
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
  private static List<String> killed(SafetyContext context, NamespaceRecords records) {
    List<FormedCluster> clusters =
        FormedCluster.allOf(context.observed()).stream()
            .filter(FormedCluster::isFullyObserved)
            .toList();
    List<String> killed = new ArrayList<>();
    List<String> leftOut = new ArrayList<>();
    for (String pod : records.holders()) {
      ServerFate fate = records.fate(pod);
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
