package io.acko.domain.disruption.tracking;

import io.acko.domain.disruption.facts.NamespaceFacts;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.PossibleDataLoss;
import io.acko.domain.status.Refill;
import io.acko.domain.status.StableClusterSnapshot;
import io.acko.domain.status.StorageSnapshot;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Detects that all replicas of some records may be gone. Community Edition does not report that, so
 * the storage of each node is compared with that of the last stable state.
 */
public final class DataLossDetector {
  private DataLossDetector() {}

  /** Returns where the records of a stable cluster are. */
  static StorageSnapshot snapshot(SafetyContext context) {
    SortedMap<String, Integer> replicas = new TreeMap<>();
    for (String name : NamespaceFacts.names(context)) {
      List<Integer> factors =
          NamespaceFacts.values(context, name, ObservedNamespace::replicationFactor).toList();
      if (factors.size() == context.members().size()) {
        // A lower configured factor drops the other replicas at the next rebalance.
        replicas.put(
            name,
            NamespaceFacts.values(context, name, ObservedNamespace::configuredReplicationFactor)
                .reduce(Collections.min(factors), Math::min));
      }
    }
    SortedMap<String, String> containers = new TreeMap<>();
    for (String name : context.members()) {
      context
          .pod(name)
          .flatMap(pod -> pod.containers().containerRunId())
          .ifPresent(id -> containers.put(name, id));
    }
    SortedMap<String, String> pvcs = new TreeMap<>();
    ClusterPvcs.of(context.observed()).all().stream()
        .filter(pvc -> context.members().contains(pvc.pod()))
        .forEach(pvc -> pvcs.put(pvc.object().ref().name(), pvc.object().uid().text()));
    return new StorageSnapshot(
        replicas,
        containers,
        pvcs,
        context.spec().rackConfig().acrossRacks()
            && replicas.keySet().stream().allMatch(name -> isAcrossRacks(context, name)));
  }

  private static boolean isAcrossRacks(SafetyContext context, String namespace) {
    Map<Integer, BigInteger> byRack = new TreeMap<>();
    for (String pod : context.members()) {
      int rack = context.topology().rackOf(pod).id();
      BigInteger inRack = byRack.getOrDefault(rack, BigInteger.ZERO);
      Optional<BigInteger> held =
          context
              .node(pod)
              .flatMap(AerospikeNodeInfo::namespaces)
              .known()
              .map(all -> all.get(namespace))
              .flatMap(one -> one.partitions().held().known());
      if (held.filter(own -> own.and(inRack).signum() == 0).isEmpty()) {
        return false;
      }
      byRack.put(rack, inRack.or(held.orElseThrow()));
    }
    return true;
  }

  /** Returns how many replicas of one record these pods can hold. */
  public static long replicasOn(
      List<String> pods, StableClusterSnapshot stable, ObservedCluster observed) {
    ClusterResource resource = observed.resource();
    boolean acrossRacks =
        stable.storage().acrossRacks()
            && resource
                .appliedSpec()
                .map(DataLossDetector::layout)
                .equals(Optional.of(layout(resource.spec())));
    if (!acrossRacks) {
      return pods.size();
    }
    return pods.stream().map(RackTopology.of(observed)::rackOf).distinct().count();
  }

  /** Returns the parts of a spec whose change moves replicas. */
  private static List<Object> layout(ClusterSpec spec) {
    return List.of(spec.size(), spec.racks(), spec.rackConfig().acrossRacks());
  }

  /**
   * Returns the loss to report. One that the user accepted ends when the cluster is stable.
   *
   * @param context has the stored state, whose stable snapshot precedes this observation
   * @param updated the state after this observation
   */
  static Optional<PossibleDataLoss> track(SafetyContext context, DisruptionState updated) {
    PersistedOperatorState stored = context.operatorState();
    Optional<PossibleDataLoss> reported =
        stored.possibleDataLoss().filter(loss -> !hasVolumeReturned(context, loss));
    Optional<PossibleDataLoss> detected =
        stored.disruption().lastStable().flatMap(stable -> detect(context, stable, updated));
    boolean isNew =
        detected.isPresent()
            && (reported.isEmpty()
                || !includes(reported.get(), detected.get())
                || isAccepted(context, reported.get()));
    Optional<PossibleDataLoss> latest = isNew ? detected : reported;
    return latest
        .filter(loss -> context.now().isBefore(loss.time().plus(PossibleDataLoss.RETENTION)))
        .filter(loss -> !updated.lostNodes().isEmpty() || !isAccepted(context, loss));
  }

  /** The loss is then detected again from the same snapshot, if it has another cause too. */
  private static boolean hasVolumeReturned(SafetyContext context, PossibleDataLoss loss) {
    Optional<StableClusterSnapshot> stable = context.operatorState().disruption().lastStable();
    if (loss.onlyRecentWrites() || stable.isEmpty() || loss.time().isBefore(stable.get().since())) {
      return false;
    }
    return withRetainedVolume(context, stable.get())
        .anyMatch(pvc -> loss.pods().contains(pvc.pod()));
  }

  /** Returns the PVCs that were recreated since the snapshot and got their volume back. */
  private static Stream<Pvc> withRetainedVolume(
      SafetyContext context, StableClusterSnapshot stable) {
    return ClusterPvcs.of(context.observed()).all().stream()
        .filter(
            pvc -> {
              String earlier = stable.storage().pvcs().get(pvc.object().ref().name());
              return earlier != null && pvc.hasDataOf(new Uid(earlier), context.observed());
            });
  }

  private static boolean isAccepted(SafetyContext context, PossibleDataLoss loss) {
    return loss.namespaces().stream().allMatch(context.dataLossOverride()::covers);
  }

  /** A loss of recent writes must not replace the report of a larger one. */
  private static boolean includes(PossibleDataLoss known, PossibleDataLoss found) {
    return found.onlyRecentWrites()
        && (!known.onlyRecentWrites()
            || (known.time().equals(found.time()) && known.pods().containsAll(found.pods())));
  }

  private static Optional<PossibleDataLoss> detect(
      SafetyContext context, StableClusterSnapshot stable, DisruptionState updated) {
    List<String> stopped =
        stable.pods().keySet().stream().filter(pod -> hasStopped(context, stable, pod)).toList();
    List<String> namespaces = new ArrayList<>();
    Set<String> pods = new TreeSet<>();
    for (Map.Entry<String, Integer> namespace : stable.storage().replicas().entrySet()) {
      if (replicasOn(stopped, stable, context.observed()) < namespace.getValue()) {
        continue;
      }
      // Hibernation starts only if every namespace survives it or its loss is accepted.
      boolean kept =
          context.operatorState().hibernation().isPresent()
              || isPersistent(context.observed().resource(), namespace.getKey());
      List<String> emptied =
          stopped.stream()
              .filter(
                  pod ->
                      !kept
                          || hasLostPvc(context, stable, pod)
                          || isRemoved(updated, pod)
                          || wasEmptied(updated, stable, pod, namespace.getValue()))
              .toList();
      if (emptied.size() >= namespace.getValue()) {
        namespaces.add(namespace.getKey());
        pods.addAll(emptied);
      }
    }
    Instant time =
        context
            .operatorState()
            .possibleDataLoss()
            .map(PossibleDataLoss::time)
            // After the clock was set back, a new time in each reconcile would be a write loop.
            .filter(
                known -> stable.since().isBefore(known) || !stable.since().isBefore(context.now()))
            .orElse(context.now());
    Optional<PossibleDataLoss> records =
        namespaces.isEmpty()
            ? Optional.empty()
            : Optional.of(
                new PossibleDataLoss(
                    namespaces, List.copyOf(pods), time, /* onlyRecentWrites= */ false));
    // An accepted loss, such as that of a cache, must not hide one in the other namespace.
    return namespaces.stream().allMatch(namespace -> context.dataLossOverride().covers(namespace))
        ? unflushedWrites(context, stable, stopped, time).or(() -> records)
        : records;
  }

  /** A server acknowledges a write before it flushes it, and flushes on SIGTERM (server 8.1.2). */
  private static Optional<PossibleDataLoss> unflushedWrites(
      SafetyContext context, StableClusterSnapshot stable, List<String> stopped, Instant time) {
    List<String> killed =
        stopped.stream()
            .flatMap(name -> context.pod(name).stream())
            .filter(pod -> pod.uid().equals(stable.pods().get(pod.name())))
            .filter(pod -> !pod.terminating() || pod.server() == ServerContainerState.UNKNOWN)
            .map(ObservedPod::name)
            .toList();
    boolean allStopped = stopped.size() == stable.pods().size();
    List<String> namespaces =
        stable.storage().replicas().entrySet().stream()
            .filter(
                replicas ->
                    replicasOn(killed, stable, context.observed())
                        >= (allStopped ? 1 : Math.max(1, replicas.getValue())))
            .map(Map.Entry::getKey)
            .filter(namespace -> !context.dataLossOverride().covers(namespace))
            .toList();
    if (namespaces.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new PossibleDataLoss(namespaces, killed, time, /* onlyRecentWrites= */ true));
  }

  /** A server may have stopped under the applied spec and started under the desired one. */
  private static boolean isPersistent(ClusterResource resource, String namespace) {
    ClusterSpec before = resource.appliedSpec().orElse(resource.spec());
    return Stream.of(
            NonPersistentNamespaces.causes(before, resource.names()),
            NonPersistentNamespaces.causes(resource.spec(), resource.names()),
            NonPersistentNamespaces.changed(before, resource.spec(), resource.names()))
        .noneMatch(causes -> causes.containsKey(namespace));
  }

  /** A server that is only unready or unreachable still has its data. */
  private static boolean hasStopped(
      SafetyContext context, StableClusterSnapshot stable, String name) {
    Optional<String> before = Optional.ofNullable(stable.storage().containers().get(name));
    Optional<ObservedPod> running =
        context
            .pod(name)
            .filter(pod -> pod.uid().equals(stable.pods().get(name)))
            .filter(pod -> !pod.terminating() && !pod.server().isKnownToBeDown());
    if (running.isEmpty()) {
      // Without a StatefulSet, pods that are still running are not observed.
      return !context.topology().statefulSets().isEmpty();
    }

    Optional<String> now = running.get().containers().containerRunId();
    return now.isPresent() && before.isPresent() && !now.equals(before);
  }

  private static boolean hasLostPvc(
      SafetyContext context, StableClusterSnapshot stable, String pod) {
    List<String> retained =
        withRetainedVolume(context, stable).map(pvc -> pvc.object().ref().name()).toList();
    return stable.storage().pvcs().entrySet().stream()
        .filter(pvc -> pvc.getKey().endsWith("-" + pod) && !retained.contains(pvc.getKey()))
        .anyMatch(
            pvc ->
                context
                    .observed()
                    .object(new ObjectRef(ObjectKind.PERSISTENT_VOLUME_CLAIM, pvc.getKey()))
                    .filter(now -> now.uid().text().equals(pvc.getValue()))
                    .isEmpty());
  }

  private static boolean isRemoved(DisruptionState state, String pod) {
    return state
        .journal()
        .scaleDown()
        .filter(removal -> removal.pods().containsKey(pod))
        .isPresent();
  }

  /** A refill destroys a replica unless the other nodes have restored the replication factor. */
  private static boolean wasEmptied(
      DisruptionState state, StableClusterSnapshot stable, String pod, int replicas) {
    if (state.refill().isEmpty()) {
      return false;
    }

    Refill refill = state.refill().get();
    // A broken pod may have been recreated before its refill.
    boolean isOfPod =
        refill.previous().equals(stable.pods().get(pod))
            || (refill.pod().equals(pod)
                && refill.isInProgress()
                && refill.startTime().isAfter(stable.since()));
    if (!isOfPod) {
      return false;
    }
    if (refill.plan().awaitsMigrations() && refill.peers().size() >= replicas) {
      return false;
    }
    return refill.stage() == Refill.Stage.REFILLING || refill.stage() == Refill.Stage.COMPLETED;
  }
}
