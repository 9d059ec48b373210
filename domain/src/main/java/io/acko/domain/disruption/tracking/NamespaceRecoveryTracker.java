package io.acko.domain.disruption.tracking;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.facts.FormedCluster;
import io.acko.domain.disruption.facts.NamespacePresence;
import io.acko.domain.disruption.facts.RecordHolders;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.state.storage.ReplicatedStorage;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.StableClusterSnapshot;
import io.acko.domain.status.StorageSnapshot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tracks the {@link RecordHolders} of a namespace whose records are not where those of the other
 * namespace are. {@link RecoveryTracker} does that for changes that concern a whole pod.
 *
 * <p>A rolling restart gives a namespace new storage one pod at a time. That happens if the
 * namespace is added, if it moves from memory to PVCs, or if its data file is renamed. Each
 * restarted pod then lacks the records of that namespace, but keeps those of the other one. The
 * pods that fill it therefore become sources for this one namespace.
 */
final class NamespaceRecoveryTracker {
  private NamespaceRecoveryTracker() {}

  /** Returns the history with the namespaces and files that the members have got since. */
  static DisruptionState track(DisruptionState state, SafetyContext context) {
    boolean isApplied =
        context.observed().resource().appliedSpec().stream().allMatch(context.spec()::equals);
    if (isApplied && state.lostNodes().isEmpty() && !NamespacePresence.differ(context)) {
      return state;
    }
    DisruptionState updated = state;
    SortedMap<String, Integer> factors =
        ReplicatedStorage.factors(context.spec(), context.observed().names());
    for (Map.Entry<String, Integer> namespace : factors.entrySet()) {
      String name = namespace.getKey();
      if (isBeingAdded(context, name)) {
        SafetyContext before = withHistory(context, updated);
        updated =
            updated.withSnapshots(one -> withNamespace(one, before, name, namespace.getValue()));
      }
      updated =
          RecordHolders.latest(withHistory(context, updated))
              .flatMap(holders -> withEmptiedMembers(holders, name))
              .map(updated::withHolders)
              .orElse(updated);
    }
    return updated;
  }

  /** After a loss of the status, only the members that lack the namespace show that it is new. */
  private static boolean isBeingAdded(SafetyContext context, String name) {
    List<String> members = context.members();
    return !NamespacePresence.podsWithNamespace(context, members, name).equals(members)
        || context.observed().resource().appliedSpec().stream()
            .anyMatch(applied -> !ServerConfig.namespaceNames(applied).contains(name));
  }

  /**
   * Adds a new namespace to the snapshot. Its records are distributed over the pods that have it
   * (server 8.1.2), so the first of these pods is a source until a second one has been filled.
   */
  private static StableClusterSnapshot withNamespace(
      StableClusterSnapshot snapshot, SafetyContext context, String name, int factor) {
    StorageSnapshot storage = snapshot.storage();
    List<String> members =
        membersWith(context, snapshot, name).stream()
            .filter(
                pod ->
                    !storage.dataFiles().containsKey(StorageSnapshot.fileKey(pod, name))
                        || !storage.replicas().containsKey(name))
            .toList();
    if (members.isEmpty()) {
      return snapshot;
    }
    StorageSnapshot withFiles =
        storage.withFilesOf(name, DataLossDetector.snapshot(context, members));
    if (storage.replicas().containsKey(name)) {
      return snapshot.withStorage(withFiles);
    }
    boolean isCopied =
        members.size() > 1
            && FormedCluster.allOf(context.observed()).stream()
                .allMatch(FormedCluster::hasFinishedMigrations);
    SortedMap<String, Integer> replicas = new TreeMap<>(storage.replicas());
    // A partition that has migrated from a source has at least two replicas.
    replicas.put(name, isCopied ? Math.min(factor, members.size()) : 2);
    return snapshot.withStorage(
        withFiles.withReplicas(replicas).withSources(name, isCopied ? List.of() : members));
  }

  /**
   * Returns the holders with the new files of the pods that have rejoined without their records of
   * the namespace; empty if that changes nothing. The files are recorded only if some records are
   * left with one copy. Otherwise such a pod counts as having no copy until the cluster is stable.
   */
  private static Optional<StableClusterSnapshot> withEmptiedMembers(
      RecordHolders holders, String name) {
    List<String> emptied = holders.without(holders.pods(), name);
    StorageSnapshot before = holders.snapshot().storage();
    if (emptied.isEmpty()
        || !before.replicas().containsKey(name)
        || !holders.couldHoldAllCopies(emptied, holders.replicas(name) - 1)) {
      return Optional.empty();
    }
    List<String> rejoined =
        membersWith(holders.context(), holders.snapshot(), name).stream()
            .filter(emptied::contains)
            .toList();
    if (rejoined.isEmpty()) {
      return Optional.empty();
    }
    StorageSnapshot after =
        before
            .withFilesOf(name, DataLossDetector.snapshot(holders.context(), rejoined))
            .withSources(name, holders.intact(name));
    return after.equals(before)
        ? Optional.empty()
        : Optional.of(holders.snapshot().withStorage(after));
  }

  /**
   * Returns the members of a cluster that have the namespace. A pod is left out if the snapshot is
   * from before its PVCs were emptied. That earlier loss would be taken for a loss of the records
   * that the pod has stored since.
   */
  private static List<String> membersWith(
      SafetyContext context, StableClusterSnapshot snapshot, String name) {
    return FormedCluster.allOf(context.observed()).stream()
        .flatMap(cluster -> cluster.pods().stream())
        .filter(pod -> NamespacePresence.has(context.observed(), pod, name))
        .filter(pod -> RecordHolders.hasKeptPvcs(context, snapshot, pod))
        .toList();
  }

  private static SafetyContext withHistory(SafetyContext context, DisruptionState history) {
    return SafetyContext.of(
        context.observed(), context.operatorState().withDisruption(_ -> history), context.now());
  }
}
