package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.DisruptionType;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that the operator restarts a serving pod only if Kubernetes would admit and schedule the
 * replacement pod (the successor). The check does not apply with {@code lifecycle.preflight:
 * false}.
 *
 * <p>An obstacle counts only if it already exists when the reconcile begins, and still exists when
 * the operator checks the successors. No operator can see an obstacle that appears between its last
 * check and the deletion.
 */
public final class SuccessorOracle implements Oracle {
  private final SimulatedKubernetes kubernetes;

  /** Active while the current write is a delayed write from a former leader. */
  private final DelayedWriteDetector delayedWrite;

  private final OracleViolations violations;

  /**
   * The pods whose restart is recorded in the status, but whose replacement Kubernetes would not
   * have admitted or scheduled when the reconcile began.
   */
  private final List<ObjectKey> obstructed = new ArrayList<>();

  public SuccessorOracle(
      SimulatedKubernetes kubernetes,
      DelayedWriteDetector delayedWrite,
      OracleViolations violations) {
    this.kubernetes = kubernetes;
    this.delayedWrite = delayedWrite;
    this.violations = violations;
  }

  @Override
  public void onReconcileStart(ClusterKey key) {
    obstructed.clear();
    for (StoredObject cluster : kubernetes.store().list(Kinds.CLUSTER)) {
      if (cluster.spec().map("lifecycle").has("preflight", "false")) {
        continue;
      }
      cluster.clusterStatus().operatorState().journal().recorded().stream()
          .filter(recorded -> recorded.type() instanceof DisruptionType.Restart)
          .flatMap(restart -> restart.pods().keySet().stream())
          .map(pod -> cluster.key().sibling(Kinds.POD, pod))
          .filter(pod -> kubernetes.obstacleToSuccessor(pod).isPresent())
          .forEach(obstructed::add);
    }
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (call instanceof IoRequest.CheckSuccessors) {
      obstructed.removeIf(pod -> kubernetes.obstacleToSuccessor(pod).isEmpty());
    }
  }

  @Override
  public void changed(StoreChange change) {
    boolean stopsServingPod =
        change.by() == StoreWriter.OPERATOR
            && obstructed.contains(change.key())
            && change.isRemoved()
            && change.before().pod().ready()
            && !change.before().terminating();
    if (stopsServingPod && !delayedWrite.isActive()) {
      kubernetes
          .obstacleToSuccessor(change.key())
          .ifPresent(
              why -> violations.reportBlocking(this, change.key() + " was stopped, but " + why));
    }
  }
}
