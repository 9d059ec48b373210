package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks that the operator never puts two writers on one volume. A pod that it force-deletes counts
 * as a writer of its PVCs for as long as its Kubernetes node stays unreachable, because the
 * operator cannot know whether the server has ended.
 */
public final class SingleWriterOracle implements Oracle {
  private final SimulatedKubernetes kubernetes;
  private final OracleViolations violations;

  /** The force-deleted pods, by the UID of each of their PVCs. */
  private final Map<String, Writer> writers = new TreeMap<>();

  private record Writer(String node, Instant unreachableSince) {}

  public SingleWriterOracle(SimulatedKubernetes kubernetes, OracleViolations violations) {
    this.kubernetes = kubernetes;
    this.violations = violations;
  }

  @Override
  public void changed(StoreChange change) {
    if (!change.isOfDatabasePod()) {
      return;
    }
    StoredObject pod = change.after();
    String node = pod.pod().node();
    if (change.kind() == StoreChange.Kind.DELETED && change.by() == StoreWriter.OPERATOR) {
      kubernetes
          .unreachableSince(node)
          .ifPresent(
              since ->
                  pvcs(pod).forEach(pvc -> writers.put(pvc.uid().text(), new Writer(node, since))));
    } else if (!writers.isEmpty() && !node.isEmpty() && change.before().pod().node().isEmpty()) {
      for (StoredObject pvc : pvcs(pod)) {
        Writer old = writers.get(pvc.uid().text());
        if (old != null
            && kubernetes
                .unreachableSince(old.node())
                .equals(Optional.of(old.unreachableSince()))) {
          violations.reportBlocking(
              this, pvc.key() + " is mounted on " + node + " and on the unreachable " + old.node());
        }
      }
    }
  }

  private List<StoredObject> pvcs(StoredObject pod) {
    return pod.pvcNames().stream()
        .flatMap(name -> kubernetes.store().get(pod.key().sibling(Kinds.PVC, name)).stream())
        .toList();
  }
}
