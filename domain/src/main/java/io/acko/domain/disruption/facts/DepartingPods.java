package io.acko.domain.disruption.facts;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.records.NamespaceRecords;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.NodeOutage;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * The pods whose copies of one Aerospike namespace the cluster cannot rely on during a disruption.
 * These are the targets, and the holders that have left. A holder that has returned still counts,
 * because it may lack records until the cluster is stable.
 */
public record DepartingPods(SafetyContext context, String namespace) {
  /** Returns the names of the pods, in alphabetical order. */
  public List<String> names() {
    Set<String> pods = new TreeSet<>(context.operatorState().disruption().lostNodes().keySet());
    Optional<NamespaceRecords> records = context.records().of(namespace);
    if (records.isPresent()) {
      if (mayNeedPodsLeftBehind(records.get())) {
        pods.addAll(returnedPods(records.get()));
      } else {
        pods.removeIf(records.get()::wasLeftBehind);
      }
      pods.addAll(records.get().stopped());
    }
    pods.addAll(NamespacePresence.podsWithNamespace(context, context.targets(), namespace));
    return List.copyOf(pods);
  }

  /**
   * Returns whether every record has a current copy on the other pods. The answer is unknown if the
   * history lacks the namespace.
   */
  public Reading<Boolean> othersHaveCopies() {
    Optional<NamespaceRecords> records = context.records().of(namespace);
    if (records.isEmpty()) {
      return new Reading.Unknown<>("the history lacks namespace " + namespace);
    }
    List<String> away = names();
    boolean mayHaveLastCopies =
        records.get().couldHoldAllCopies(away)
            || (mayNeedPodsLeftBehind(records.get())
                && away.size() >= stableReplicas().orElseThrow());
    return new Reading.Known<>(!mayHaveLastCopies);
  }

  /**
   * Returns whether a pod that the cluster has recovered without may still have the last copy of
   * something. The cluster does not wait for such a pod, but the operator must not discard its
   * storage. There are three cases:
   *
   * <ul>
   *   <li>The namespace has one replica, so the other pods had nothing to copy.
   *   <li>Another pod has left and returned before the recovery. It may have crashed together with
   *       the missing pod, which then has the only copy of its unflushed writes.
   *   <li>A loss is reported for a namespace that is not on PVCs. The cluster counts the records of
   *       a crashed server as gone, but they may still be in a file on an emptyDir volume.
   * </ul>
   */
  private boolean mayNeedPodsLeftBehind(NamespaceRecords records) {
    return stableReplicas().isPresent()
        && records.history().stores().keySet().stream().anyMatch(records::wasLeftBehind)
        && (stableReplicas().get() == 1
            || !returnedPods(records).isEmpty()
            || (hasReportedLoss() && !records.isStored()));
  }

  private boolean hasReportedLoss() {
    Instant stableSince = context.lastStable().orElseThrow().since();
    return context
        .operatorState()
        .possibleDataLoss()
        .filter(loss -> loss.namespaces().contains(namespace) && !loss.time().isBefore(stableSince))
        .isPresent();
  }

  /** Returns the pods that the history has with another server than the last stable cluster. */
  private List<String> returnedPods(NamespaceRecords records) {
    StableClusterSnapshot stable = context.lastStable().orElseThrow();
    return records.history().stores().entrySet().stream()
        .filter(
            store ->
                stable
                    .server(store.getKey())
                    .filter(store.getValue().server()::isOtherProcessThan)
                    .isPresent())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns how many replicas the records had when the cluster was last stable. */
  public Optional<Integer> stableReplicas() {
    return context.lastStable().map(stable -> stable.replicas().get(namespace));
  }

  /**
   * Returns what the user must accept if these pods could hold all copies of a record. With one
   * replica, that risk follows from the spec, and one consent covers all pods of the change. Any
   * other risk follows from a failure. The consent then names the pods, so that it does not cover
   * the next failure. It does not name a pod that is back with its records.
   */
  public Loss atRisk() {
    boolean hasOneReplica =
        stableReplicas().equals(Optional.of(1))
            || NamespaceFacts.values(
                    context, namespace, ObservedNamespace::configuredReplicationFactor)
                .anyMatch(factor -> factor == 1);
    boolean followsFromSpec =
        NonPersistentNamespaces.lossInRollout(context.observed().resource(), namespace).isPresent()
            || context.targets().stream()
                .allMatch(pod -> new SuccessorStorage(context, pod).lossOfPvc().isEmpty());
    boolean anotherCanFail = context.targetIsDown() && !context.members().isEmpty();
    if (hasOneReplica && followsFromSpec && !anotherCanFail && !context.targets().isEmpty()) {
      return Loss.RECORDS;
    }
    return Loss.onlyOn(names().stream().filter(pod -> !isBackWithRecords(pod)).toList());
  }

  private boolean isBackWithRecords(String pod) {
    return !context.targets().contains(pod)
        && context.isServing(pod)
        && context
            .records()
            .of(namespace)
            .filter(one -> one.holders().contains(pod) && !one.mayBeLost().contains(pod))
            .filter(one -> !one.returnedEmpty().contains(pod))
            .isPresent();
  }

  /**
   * Returns the test whether a pod that is down may hold the only copy of a record of a namespace.
   */
  public static BiPredicate<String, String> mayHoldOnlyCopy(SafetyContext context) {
    // If a holder is down, it is among the departing pods already.
    return (pod, namespace) ->
        !context.neverFormed()
            && !haveCopiesElsewhere(
                context,
                new DepartingPods(context, namespace).names().isEmpty() ? List.of(pod) : List.of(),
                namespace);
  }

  /** Returns whether the status may advise deleting the PVCs of these pods without a warning. */
  public static boolean haveCopiesElsewhere(SafetyContext context, List<String> pods) {
    List<String> away = new ArrayList<>(pods);
    NodeOutage.of(context.observed()).forEach(outage -> away.add(outage.pod().name()));
    return ServerConfig.namespaceNames(context.spec()).stream()
        .allMatch(name -> haveCopiesElsewhere(context, away, name));
  }

  private static boolean haveCopiesElsewhere(
      SafetyContext context, List<String> pods, String namespace) {
    return new DepartingPods(context.evicting(pods), namespace).othersHaveCopies().is(true);
  }
}
