package io.acko.application.plan;

import io.acko.domain.disruption.checks.PlannedRefills;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.state.storage.DeletedRecords;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.status.OperationState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the namespaces in which a change can bring deleted records back.
 *
 * <p>A starting Aerospike server rebuilds its index from storage, and can load deleted records that
 * were not overwritten yet. A refill prevents that by restarting the pod with empty storage.
 */
public final class DeletedRecordRisks {
  private DeletedRecordRisks() {}

  /**
   * Returns the risks. Missing server statistics are also reported as a risk. The statistics are
   * often missing, because the user's machine cannot reach the pod IPs.
   *
   * @param cluster the observed cluster with the proposed spec
   * @param simulated whether the statistics come from a simulation, which has had no deletes
   */
  public static Stream<ChangeRisk> of(
      ObservedCluster cluster,
      List<PodImpact> pods,
      Optional<OperationState> operation,
      boolean simulated,
      Instant now) {
    ClusterResource resource = cluster.resource();
    if (has(pods, PodImpact.Action.HIBERNATE)) {
      return risks(
          NamespaceStorage.of(resource.spec(), resource.names())
              .filter(NamespaceStorage::canRestoreDeletedRecords)
              .map(NamespaceStorage::name)
              .distinct()
              .toList(),
          "deleted, truncated or evicted records can return when the cluster resumes; with two"
              + " or more replicas, prevent it by running acko restart --refill after the last delete");
    }
    String consequence =
        "the restart can bring deleted records back; to prevent it, " + DeletedRecords.REMEDY;
    if (!has(pods, PodImpact.Action.RESTART)) {
      return Stream.empty();
    }
    // The namespaces in which a requested refill is not possible until the user allows data loss.
    List<String> kept =
        PlannedRefills.prevented(SafetyContext.of(cluster, cluster.storedState(), now));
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
    return simulated
        ? risks(
            DeletedRecords.possible(cluster, operation),
            "if it has had deletes, truncations or evictions, and a pod cannot start empty, "
                + consequence)
        : Stream.concat(
            risks(
                DeletedRecords.reported(cluster, operation),
                "has had deletes, truncations or evictions, so " + consequence),
            risks(
                DeletedRecords.unknown(cluster, operation),
                "not every Aerospike node reported its statistics. If there were deletes, "
                    + consequence));
  }

  private static boolean has(List<PodImpact> pods, PodImpact.Action action) {
    return pods.stream().anyMatch(pod -> pod.action() == action);
  }

  private static Stream<ChangeRisk> risks(List<String> namespaces, String what) {
    return namespaces.stream()
        .map(name -> new ChangeRisk(ChangeRisk.Type.DELETED_RECORDS, "namespace " + name, what));
  }
}
