package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the StatefulSet of a rack with pods never gets a pod template that no Kubernetes node
 * can run. With such a template, the next pod that is restarted or evicted would stay Pending. An
 * outage is no excuse. The user can accept that risk with {@code lifecycle.preflight: false}.
 */
public final class SchedulableChangeOracle implements Oracle {
  private final ObjectStore store;
  private final OracleViolations violations;

  public SchedulableChangeOracle(ObjectStore store, OracleViolations violations) {
    this.store = store;
    this.violations = violations;
  }

  @Override
  public void changed(StoreChange change) {
    if (!change.isOf(Kinds.STATEFUL_SET) || change.by() != StoreWriter.OPERATOR) {
      return;
    }
    if (isSchedulable(change.before())
        && !isSchedulable(change.after())
        && hasPods(change.before())) {
      violations.reportBlocking(
          this, change.key() + " got a pod template that no Kubernetes node can run");
    }
  }

  private static boolean isSchedulable(StoredObject set) {
    return NodeCapacity.fitsSomeNode(set.spec().map("template").map("spec"));
  }

  /**
   * Returns whether the StatefulSet has a pod that the spec still requires. Always false if the
   * cluster has no applied spec yet, hibernates or resumes, or has disabled the preflight.
   */
  private boolean hasPods(StoredObject set) {
    List<String> desired =
        store.list(Kinds.CLUSTER).stream()
            .filter(cluster -> cluster.clusterStatus().appliedSpec().isPresent())
            .filter(cluster -> cluster.clusterStatus().operatorState().hibernation().isEmpty())
            .filter(cluster -> !cluster.spec().map("lifecycle").has("preflight", "false"))
            .flatMap(cluster -> new ExpectedState(store, cluster).podNames().stream())
            .toList();
    return store.list(Kinds.POD).stream()
        .anyMatch(
            pod ->
                pod.owner().equals(Optional.of(set.uid())) && desired.contains(pod.key().name()));
  }
}
