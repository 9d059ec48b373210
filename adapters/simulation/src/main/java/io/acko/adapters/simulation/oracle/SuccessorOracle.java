package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.PodFiles;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.spec.AccessAddressType;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.DisruptionType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that the operator restarts a serving pod only if the replacement pod (the successor) can
 * start. The check does not apply to repairs, or with {@code lifecycle.preflight: false}. The
 * successor needs all of these:
 *
 * <ul>
 *   <li>The API server admits it.
 *   <li>A Kubernetes node can run it, and no Pending pod waits for that node.
 *   <li>The server's image and the mounted Secrets and ConfigMaps exist.
 *   <li>It gets the external address that it must advertise.
 *   <li>The server accepts its configuration.
 * </ul>
 *
 * <p>An obstacle counts only if it already exists when the reconcile begins, and still exists when
 * the operator checks the successors. No operator can see an obstacle that appears between its last
 * check and the deletion.
 */
public final class SuccessorOracle implements Oracle {
  private final SimulatedKubernetes kubernetes;
  private final SimulatedAerospike aerospike;

  /** Active while the current write is a delayed write from a former leader. */
  private final DelayedWriteDetector delayedWrite;

  private final OracleViolations violations;

  /**
   * The pods whose restart is recorded in the status, but whose successor could not have started
   * when the reconcile began.
   */
  private final List<ObjectKey> obstructed = new ArrayList<>();

  public SuccessorOracle(
      SimulatedKubernetes kubernetes,
      SimulatedAerospike aerospike,
      DelayedWriteDetector delayedWrite,
      OracleViolations violations) {
    this.kubernetes = kubernetes;
    this.aerospike = aerospike;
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
          .filter(pod -> obstacle(pod).isPresent())
          .forEach(obstructed::add);
    }
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (call instanceof IoRequest.CheckSuccessors) {
      obstructed.removeIf(pod -> obstacle(pod).isEmpty());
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
      obstacle(change.before())
          .ifPresent(
              why -> violations.reportBlocking(this, change.key() + " was stopped, but " + why));
    }
  }

  private Optional<String> obstacle(ObjectKey pod) {
    return kubernetes.store().get(pod).flatMap(this::obstacle);
  }

  private Optional<String> obstacle(StoredObject pod) {
    return kubernetes
        .obstacleToSuccessor(pod.key())
        .or(() -> missingAddress(pod))
        .or(
            () ->
                aerospike
                    .rejectionOfNextConf(pod)
                    .map(error -> "the server refuses its next configuration: " + error));
  }

  private Optional<String> missingAddress(StoredObject pod) {
    String conf = PodFiles.inConfigMap(kubernetes.store(), pod).text("aerospike.conf").orElse("");
    return Stream.of(AccessAddressType.values())
        .filter(type -> conf.contains(" " + type.addressPlaceholder()) && !getsAddress(pod, type))
        .findFirst()
        .map(type -> "its successor gets no " + type.addressSetting());
  }

  /** The address comes from the pod's load balancer, or else from its Kubernetes node. */
  private boolean getsAddress(StoredObject pod, AccessAddressType type) {
    boolean usesBalancer =
        kubernetes.store().list(Kinds.CLUSTER).stream()
            .map(ExpectedState::document)
            .anyMatch(
                spec ->
                    spec.map("podService").has("serviceType", "LoadBalancer")
                        && spec.map("aerospikeNetworkPolicy").has(type.field(), "hostExternal"));
    ObjectKey service =
        ObjectKey.of(pod.key().namespace(), ObjectNames.podService(pod.key().name()));
    return usesBalancer
        ? kubernetes.getsBalancerAddress(service)
        : kubernetes.nodesHaveExternalAddresses();
  }
}
