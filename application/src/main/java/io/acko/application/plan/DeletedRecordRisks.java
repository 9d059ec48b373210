package io.acko.application.plan;

import io.acko.domain.disruption.checks.PlannedRefills;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.facts.SurplusNamespaces;
import io.acko.domain.failure.LastResort;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.LifecycleSettings;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.storage.DeletedRecords;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.status.DeleteHistory;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the namespaces in which a change can bring deleted records back.
 *
 * <p>A starting Aerospike server rebuilds its index from storage, and can load deleted records that
 * were not overwritten yet. Normally a pod starts empty to prevent that. This class covers the
 * specs with which it cannot, and {@link RolloutWalk} covers a lack of room.
 */
public final class DeletedRecordRisks {
  private static final String HAS_DELETES = "has had deletes or truncations";

  private DeletedRecordRisks() {}

  /**
   * Returns the risks.
   *
   * @param stored the observed cluster with its stored spec
   * @param running the spec that the pods run, which can be older during a hibernation
   * @param cluster the observed cluster with the proposed spec
   * @param state the operator's state after its first reconcile with the proposed spec
   * @param simulated whether the cluster is a simulation, which has had no deletes
   */
  public static Stream<ChangeRisk> of(
      ObservedCluster stored,
      ClusterSpec running,
      ObservedCluster cluster,
      List<PodImpact> pods,
      PersistedOperatorState state,
      boolean simulated,
      Instant now) {
    SafetyContext facts = SafetyContext.of(cluster, state, now);
    Map<String, String> ended = endedProtections(SafetyContext.of(stored, state, now), facts);
    return Stream.concat(
        ended.entrySet().stream().map(one -> afterChange(one.getKey(), one.getValue())),
        ofStops(running, facts, pods, simulated, ended.keySet()));
  }

  /**
   * Returns the risk of a restart that goes ahead although the pods lack the room to start empty.
   */
  static ChangeRisk withoutRoom(String namespace) {
    return risk(
        namespace,
        HAS_DELETES + keptBecause("the other pods have no room to copy a pod's records"));
  }

  /** Returns the risk of a change that takes away the room that a pod needs to start empty. */
  static ChangeRisk losingRoom(String namespace) {
    return afterChange(namespace, "the other pods have no room to copy a pod's records");
  }

  /** Returns the cause for each namespace whose pods no longer start empty because of the edit. */
  private static Map<String, String> endedProtections(SafetyContext before, SafetyContext desired) {
    Map<String, String> causes = new TreeMap<>();
    List<String> inFilesBefore = SurplusNamespaces.inFiles(before);
    for (String name : SurplusNamespaces.inFiles(desired)) {
      if (!inFilesBefore.contains(name)
          || SurplusNamespaces.causeOfKeeping(before, name).isEmpty()) {
        SurplusNamespaces.causeOfKeeping(desired, name).ifPresent(cause -> causes.put(name, cause));
      }
    }
    return causes;
  }

  private static ChangeRisk afterChange(String namespace, String cause) {
    return risk(
        namespace,
        "once this change is applied, %s, so %s whenever a pod starts from its old files, as it does after a crash"
            .formatted(cause, LastResort.DELETES_RETURN));
  }

  /**
   * Returns the risks of the restarts or the hibernation.
   *
   * @param reported the namespaces whose obstacle to an empty start is already a risk of the edit
   */
  private static Stream<ChangeRisk> ofStops(
      ClusterSpec before,
      SafetyContext facts,
      List<PodImpact> pods,
      boolean simulated,
      Set<String> reported) {
    ObservedCluster cluster = facts.observed();
    ClusterResource resource = cluster.resource();
    if (has(pods, PodImpact.Action.HIBERNATE)) {
      return risks(
          stored(resource.spec(), resource.names()),
          "deleted, truncated or evicted records can return when the cluster resumes; with two"
              + " or more replicas, prevent it by running acko restart --refill after the last delete");
    }
    if (!has(pods, PodImpact.Action.RESTART)) {
      return Stream.empty();
    }
    // The namespaces in which a requested refill is not possible until the user allows data loss.
    List<String> kept = PlannedRefills.prevented(facts);
    if (!kept.isEmpty()) {
      // The command that allows data loss is omitted in a simulation, because its change ID would
      // not be valid for the real cluster.
      return risks(
          kept,
          "lacks the pods or the room for all replicas during a refill, so the pods keep their storage and deleted records can return. Add a pod first. If you force the refill instead, a crash during it can lose records"
              + (simulated
                  ? ""
                  : ". Before you apply the change, "
                      + DataLossOverride.of(resource).hint(kept, Loss.CRASH_DURING_REFILL)));
    }
    // If a namespace has too few pods for a refill and was not reported above, the user has allowed
    // data loss for it.
    List<ChangeRisk> accepted =
        DeletedRecords.withoutSpareNode(resource.spec(), resource.names())
            .map(
                name ->
                    new ChangeRisk(
                        ChangeRisk.Type.DATA_LOSS,
                        "namespace " + name,
                        "has no more pods than replicas, so a crash during the refill that you have allowed can lose records"))
            .toList();
    if (!accepted.isEmpty()) {
      return accepted.stream();
    }
    DeleteHistory history = facts.operatorState().disruption().deletes();
    LifecycleSettings lifecycle = resource.spec().lifecycle();
    String deletes = simulated ? "may have had deletes or truncations" : HAS_DELETES;
    List<String> inOldFiles =
        DeletedRecords.inOldFiles(
            before, resource.spec(), resource.names(), facts.operatorState().operation());
    Stream<String> notRefilled =
        stored(resource.spec(), resource.names()).stream()
            .filter(_ -> resource.spec().requestsRefill())
            .filter(name -> SurplusNamespaces.commitsOnMaster(facts, name));
    return Stream.concat(inOldFiles.stream(), notRefilled)
        .distinct()
        .filter(name -> !lifecycle.keepsOnRestart() && !lifecycle.cacheNamespaces().contains(name))
        .filter(name -> !reported.contains(name))
        .filter(name -> simulated || history.isKnownIn(name))
        .flatMap(
            name ->
                SurplusNamespaces.obstacle(facts, name).stream()
                    .map(cause -> risk(name, deletes + keptBecause(cause))));
  }

  private static String keptBecause(String cause) {
    return ". The restarted pods keep their storage because %s, so %s"
        .formatted(cause, LastResort.DELETES_RETURN);
  }

  private static List<String> stored(ClusterSpec spec, ObjectNames names) {
    return NamespaceStorage.of(spec, names)
        .filter(NamespaceStorage::canRestoreDeletedRecords)
        .map(NamespaceStorage::name)
        .distinct()
        .toList();
  }

  private static boolean has(List<PodImpact> pods, PodImpact.Action action) {
    return pods.stream().anyMatch(pod -> pod.action() == action);
  }

  private static Stream<ChangeRisk> risks(List<String> namespaces, String what) {
    return namespaces.stream().map(name -> risk(name, what));
  }

  private static ChangeRisk risk(String namespace, String what) {
    return new ChangeRisk(ChangeRisk.Type.DELETED_RECORDS, "namespace " + namespace, what);
  }
}
