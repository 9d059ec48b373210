package io.acko.domain.disruption.facts;

import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.status.DisruptionState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the notice that a restart makes some records unavailable. If a namespace has one replica
 * and is stored on PVCs, a restart keeps the pod's records, but clients cannot read them until the
 * pod has loaded them again.
 */
public final class RestartDowntime {
  private RestartDowntime() {}

  /**
   * Returns a sentence about the namespaces that have one replica and are stored on PVCs; empty if
   * there is no such namespace.
   */
  public static Optional<String> describe(ClusterResource resource, DisruptionState state) {
    List<String> names =
        state.lastStable().stream()
            .flatMap(stable -> stable.replicas().entrySet().stream())
            .filter(namespace -> namespace.getValue() == 1)
            .map(Map.Entry::getKey)
            .filter(name -> !DataLossOverride.of(resource).covers(name, Loss.UPDATES))
            .filter(name -> NonPersistentNamespaces.lossInRollout(resource, name).isEmpty())
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "This is downtime, not data loss: namespace "
                + String.join(", ", names)
                + " has one replica, so a pod's records are unavailable until it has loaded them"
                + " from its PVC.");
  }
}
