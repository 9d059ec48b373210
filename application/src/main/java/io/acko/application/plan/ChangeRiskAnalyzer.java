package io.acko.application.plan;

import io.acko.domain.aerospike.config.ConflictResolution;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.diff.ChangeImpact;
import io.acko.domain.aerospike.diff.ConfigChangeSet;
import io.acko.domain.aerospike.diff.ParameterChange;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.storage.MetadataStorage;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.state.storage.ReplicatedStorage;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the ways in which a change could cause data loss or downtime.
 *
 * <p>Restarting or removing pods is not a risk while the data is replicated: the operator disrupts
 * one pod at a time and waits for migrations.
 */
public final class ChangeRiskAnalyzer {
  private final ClusterSpec before;
  private final ClusterSpec desired;
  private final ObjectNames names;
  private final Set<ChangeRisk> found = new LinkedHashSet<>();

  public ChangeRiskAnalyzer(ClusterSpec before, ClusterSpec desired, ObjectNames names) {
    this.before = before;
    this.desired = desired;
    this.names = names;
  }

  public List<ChangeRisk> of(List<PodImpact> pods, List<ConfigChangeImpact> configuration) {
    configuration.forEach(
        impact -> impact.change().map(ConfigChangeSet::changes).ifPresent(this::changes));
    Map<String, Integer> now = replicas(before);
    Map<String, Integer> next = replicas(desired);
    now.forEach(
        (namespace, replicas) -> {
          // If the change raises the replication factor, the running nodes get it before any pod
          // stops.
          boolean getsReplicas = before.size() > 1 && next.getOrDefault(namespace, 1) > 1;
          if (replicas == 1 && !getsReplicas) {
            removals(namespace, select(pods, PodImpact.Action.REMOVE));
            restarts(namespace, select(pods, PodImpact.Action.RESTART));
          }
        });
    next.forEach(
        (namespace, replicas) -> {
          if (replicas == 1 && now.getOrDefault(namespace, 1) > 1) {
            lastReplica(namespace);
          }
        });
    hibernation(select(pods, PodImpact.Action.HIBERNATE));
    ServerConfig.minClusterSize(desired).ifPresent(this::lowerMinimum);
    // The running pods keep their old conflict-resolution-policy until they restart, so both specs
    // are checked.
    boolean restarts = !select(pods, PodImpact.Action.RESTART).isEmpty();
    (restarts ? Stream.of(before, desired) : Stream.of(desired))
        .filter(spec -> spec.size() > 1)
        .flatMap(spec -> ConflictResolution.byGeneration(spec, names.defaults()).stream())
        .forEach(namespace -> staleCopyWins(namespace, restarts));
    return List.copyOf(found);
  }

  /**
   * Adds the risk of lowering min-cluster-size. Lowering the value restarts no pod, but can let the
   * cluster serve clients while records are missing.
   */
  private void lowerMinimum(int minimum) {
    int present = ServerConfig.minClusterSize(before).orElse(before.size());
    ReplicatedStorage.factors(desired, names)
        .forEach(
            (namespace, replicas) -> {
              if (minimum < present && minimum <= Math.max(1, desired.size() - replicas)) {
                found.add(
                    new ChangeRisk(
                        ChangeRisk.Type.DATA_LOSS,
                        "namespace " + namespace,
                        "with min-cluster-size %d, the cluster serves while the current copies of some records are only on stopped pods, and an update of such a record then loses data"
                            .formatted(minimum)));
              }
            });
  }

  /**
   * Adds the risk for a namespace that resolves conflicts by generation: when a pod returns, its
   * old copy of a record can replace a newer one. If the cluster already has this risk and the
   * change restarts no pod, the risk is reported only as existing.
   */
  private void staleCopyWins(String namespace, boolean restarts) {
    boolean exists =
        before.size() > 1
            && ConflictResolution.byGeneration(before, names.defaults()).contains(namespace);
    found.add(
        new ChangeRisk(
            exists && !restarts ? ChangeRisk.Type.EXISTING : ChangeRisk.Type.DATA_LOSS,
            "namespace " + namespace,
            ConflictResolution.RISK
                + "; "
                + ConflictResolution.REMEDY
                + ". With spec.enableDynamicConfigUpdate, that needs no restart"));
  }

  private void changes(List<ParameterChange> changes) {
    for (ParameterChange change : changes) {
      if (change.impact() == ChangeImpact.NEW_VOLUME_OR_WIPE
          || change.impact() == ChangeImpact.FORBIDDEN) {
        addDataLoss(change.path(), change.reason());
      }
    }
  }

  private void hibernation(List<String> stopped) {
    if (!stopped.isEmpty()) {
      found.add(
          new ChangeRisk(
              ChangeRisk.Type.DOWNTIME,
              String.join(", ", stopped),
              "stop at the same time: the cluster is unavailable until "
                  + "spec.lifecycle.hibernated is removed and all pods are ready"));
      before.racks().stream()
          .map(rack -> MetadataStorage.of(before, rack, names))
          .filter(metadata -> !metadata.location().isOnPvc())
          .forEach(
              metadata ->
                  addDataLoss(
                      metadata.directory(),
                      "is not stored on a PVC: index definitions and UDFs are lost when the cluster hibernates"));
      NonPersistentNamespaces.causes(before, names)
          .forEach(
              (name, cause) ->
                  addDataLoss(
                      "namespace " + name,
                      cause + ": all its data is lost when the cluster hibernates"));
    }
  }

  private void removals(String namespace, List<String> removed) {
    if (!removed.isEmpty()) {
      addDataRisk(
          namespace,
          "has replication factor 1: the records on " + String.join(", ", removed) + " are lost");
    }
  }

  private void restarts(String namespace, List<String> restarted) {
    if (restarted.isEmpty()) {
      return;
    }
    Optional<String> cause = NonPersistentNamespaces.lossBySpec(before, desired, names, namespace);
    if (cause.isPresent()) {
      addDataRisk(
          namespace,
          "has replication factor 1 and "
              + cause.get()
              + ": each restart permanently loses that pod's records");
      return;
    }
    found.add(
        new ChangeRisk(
            ChangeRisk.Type.DOWNTIME,
            "namespace " + namespace,
            "has replication factor 1: a pod's records are unavailable while it restarts, and"
                + " are kept on its PVC"));
    if (before.size() > 1) {
      addDataRisk(
          namespace,
          "has replication factor 1: a client's update of an unavailable record goes to another"
              + " node, and the stored version can replace it when the pod returns, so the restart"
              + " waits until you allow data loss");
    }
  }

  private void lastReplica(String namespace) {
    addDataRisk(
        namespace,
        "drops to replication factor 1: "
            + (NonPersistentNamespaces.lossBySpec(desired, desired, names, namespace).isEmpty()
                ? "a pod's records are unavailable while it is down, and lost if its PVC is lost"
                : "a pod that restarts or fails permanently loses its records"));
  }

  private void addDataRisk(String namespace, String what) {
    addDataLoss("namespace " + namespace, what);
  }

  /** Returns the replicas of each namespace, which are at most as many as the pods. */
  private static Map<String, Integer> replicas(ClusterSpec spec) {
    Map<String, Integer> replicas = new TreeMap<>(ReplicationFactors.of(spec).byNamespace());
    replicas.replaceAll((_, factor) -> Math.min(factor, Math.max(1, spec.size())));
    return replicas;
  }

  private static List<String> select(List<PodImpact> pods, PodImpact.Action action) {
    return pods.stream().filter(pod -> pod.action() == action).map(PodImpact::pod).toList();
  }

  private void addDataLoss(String where, String what) {
    found.add(new ChangeRisk(ChangeRisk.Type.DATA_LOSS, where, what));
  }
}
