package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import io.acko.adapters.simulation.aerospike.data.DataPath.Read;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.DisruptionType;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks each time that a PVC with data is erased and then used again. The server that wrote the
 * data must have been stopped for a planned restart, not by a crash, an eviction or a hibernation,
 * and every acknowledged record must have another copy.
 */
public final class WipeOracle implements Oracle, MeshListener {
  private static final String NAMESPACE = "test";

  private final ObjectStore store;
  private final Mesh mesh;
  private final SimulatedClient client;
  private final OracleViolations violations;
  private final HibernationTracker hibernation = new HibernationTracker();

  /**
   * The UIDs of the pods whose restart the operator has recorded, which it does before deleting.
   */
  private final Set<String> restarted = new TreeSet<>();

  /** Those of them that may have accepted writes in isolation after the operator's last check. */
  private final Set<String> isolated = new TreeSet<>();

  /** The pods that answered the operator's last query. It cannot know of a later crash. */
  private final Set<String> answered = new TreeSet<>();

  public WipeOracle(
      ObjectStore store, Mesh mesh, SimulatedClient client, OracleViolations violations) {
    this.store = store;
    this.mesh = mesh;
    this.client = client;
    this.violations = violations;
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (response instanceof IoResponse.NodesRead(var nodes)) {
      answered.removeAll(nodes.keySet());
      nodes.forEach((pod, node) -> node.known().ifPresent(_ -> answered.add(pod)));
    }
  }

  @Override
  public void changed(StoreChange change) {
    hibernation.changed(change);
    if (change.isOfDatabasePod()
        && hibernation.isAllowed()
        && change.by() == StoreWriter.STATEFUL_SET_CONTROLLER
        && change.after().terminating()) {
      restarted.clear();
    } else if (change.isOf(Kinds.CLUSTER)) {
      change.after().clusterStatus().operatorState().disruption().current().stream()
          .filter(one -> one.type() instanceof DisruptionType.Restart)
          .flatMap(one -> one.pods().entrySet().stream())
          .filter(pod -> answered.contains(pod.getKey()))
          .forEach(pod -> restarted.add(pod.getValue().text()));
    }
  }

  @Override
  public void failed(Server server) {
    if (server.isCutOff()) {
      mesh.running().stream()
          .map(WipeOracle::podUid)
          .filter(restarted::contains)
          .forEach(isolated::add);
    }
  }

  /** The volume for unmounted paths is named after the pod. */
  private static String podUid(Server server) {
    return server.startParameters().mounts().otherwise();
  }

  @Override
  public void erased(String volume, List<NodeNamespace> data) {
    for (NodeNamespace erased : data) {
      if (erased.namespace().equals(NAMESPACE)
          && isExistingPvc(volume)
          && erased.node() instanceof Server server) {
        check(server, erased);
      }
    }
  }

  private boolean isExistingPvc(String volume) {
    return store.list(Kinds.PVC).stream()
        .anyMatch(pvc -> (volume + "/").startsWith(pvc.uid().text() + "/"));
  }

  private void check(Server server, NodeNamespace erased) {

    if (!restarted.contains(podUid(server))) {
      violations.report(
          this, "node " + server + " was wiped, but the operator had not restarted it");
    }
    Set<String> last = new TreeSet<>(kept(erased).toList());
    mesh.data().stream()
        .filter(other -> other.namespace().equals(NAMESPACE))
        .flatMap(this::kept)
        .forEach(last::remove);
    if (!last.isEmpty() && !isolated.contains(podUid(server))) {
      violations.report(this, "node " + server + " was wiped with the last copy of " + last);
    }
  }

  /** Returns the keys for which the data has the acknowledged value. */
  private Stream<String> kept(NodeNamespace data) {
    return client
        .audit(
            key ->
                data.record(key)
                    .<Read>map(one -> new Read.Found(one.value(), one.generation()))
                    .orElseGet(Read.NotFound::new))
        .stream()
        .flatMap(
            result ->
                result instanceof AuditResult.Kept(String key) ? Stream.of(key) : Stream.empty());
  }
}
