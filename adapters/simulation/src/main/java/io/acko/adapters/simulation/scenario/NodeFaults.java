package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.Restriction;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.domain.spec.ObjectKind;
import java.time.Duration;
import java.time.Instant;

/**
 * Faults of Kubernetes nodes, volumes, quotas and the Aerospike network.
 *
 * <p>The {@code FaultScheduler} records the random values that pass through it, so that a failing
 * run can be replayed and simplified.
 */
final class NodeFaults {
  private static final Duration LONGEST_LOSS = Duration.ofMinutes(5);

  /** Time for Aerospike nodes to detect a membership change. */
  private static final Duration NOTICED = Duration.ofSeconds(10);

  /** Time for Kubernetes to notice a failed machine, and for the kubelet to restart a server. */
  private static final Duration REBOOT_OVERHEAD = Duration.ofSeconds(50);

  private final SimulationEnvironment env;
  private final SimulationEngine engine;

  private Instant effectiveAt = Instant.MIN;

  NodeFaults(SimulationEnvironment env) {
    this.env = env;
    this.engine = env.engine();
  }

  /** Whether all injected faults have taken full effect. */
  boolean haveTakenEffect() {
    return !engine.now().isBefore(effectiveAt);
  }

  /** Stops the machine of this pod, with all pods on it. */
  void failNode(StoredObject pod) {
    takesEffectWithin(LONGEST_LOSS);
    for (StoredObject one : env.user().pods()) {
      if (one.pod().node().equals(pod.pod().node())) {
        env.aerospike().kill(one.key());
        env.kubernetes().failNodeOf(one.key());
      }
    }
  }

  /** Kills a pod's server, and restarts it this long after Kubernetes has noticed the failure. */
  void reboot(StoredObject pod, Duration outage) {
    takesEffectWithin(outage.plus(REBOOT_OVERHEAD));
    env.aerospike().kill(pod.key());
    env.kubernetes().failNodeOf(pod.key(), outage);
  }

  /**
   * Tries once to evict the pod, and returns whether it is evicted or already gone. Without a PDB,
   * the eviction is recorded as a deletion by the user.
   */
  boolean drain(StoredObject pod) {
    ObjectStore store = env.kubernetes().store();
    boolean hasPdb = !store.list(ObjectKind.POD_DISRUPTION_BUDGET.kind()).isEmpty();
    return store.get(pod.key()).isEmpty()
        || new EvictionApi(store)
                .evict(hasPdb ? StoreWriter.DRAIN : StoreWriter.USER, pod.key(), WriteCondition.ANY)
            instanceof WriteResponse.Accepted;
  }

  /** Isolates the server from its peers. The operator and clients can still reach it. */
  void cutOff(StoredObject pod, Duration span) {
    takesEffectWithin(span.plus(NOTICED));
    long until = engine.now().plus(span).toEpochMilli();
    env.aerospike().server(pod.key()).ifPresent(one -> env.aerospike().mesh().cutOff(one, until));
  }

  /**
   * Force-deletes a pod. If the pod has no PVC, its server keeps running for {@code span}, so the
   * old and the new server have the same node ID. With a PVC, the old server does not keep running,
   * because the PVC cannot be mounted twice.
   */
  void deleteByForce(StoredObject pod, Duration span) {
    takesEffectWithin(span.plus(NOTICED));
    if (pod.pvcNames().isEmpty()) {
      env.aerospike().outlive(pod, span);
    }
    env.kubernetes().store().finish(StoreWriter.USER, pod.key(), pod.uid());
  }

  /** Limits the capacity of all Kubernetes nodes. */
  void limitCapacity(NodeCapacity room, Duration span) {
    takesEffectWithin(span);
    for (String host : env.kubernetes().schedulableNodes()) {
      env.kubernetes().setCapacity(host, room);
      engine.after(span, () -> env.kubernetes().setCapacity(host, NodeCapacity.DEFAULT));
    }
  }

  void delayVolumes(Duration span) {
    takesEffectWithin(span.multipliedBy(2));
    env.kubernetes().delayVolumesBy(span);
    engine.after(span, () -> env.kubernetes().delayVolumesBy(Duration.ZERO));
  }

  /**
   * Rejects the creation of objects of this kind for {@code span}. An AerospikeCluster is never
   * rejected, so that the user can always create the cluster.
   */
  void exhaustQuota(String kind, Duration span) {
    takesEffectWithin(span.plus(NOTICED));
    if (kind.equals(Kinds.CLUSTER)) {
      return;
    }
    Restriction quota = Restriction.Type.QUOTA_EXCEEDED.on(kind);
    env.kubernetes().store().impose(quota);
    engine.after(span, () -> env.kubernetes().store().lift(quota));
  }

  /** Sets the clock of the pod's server ahead. */
  void skew(StoredObject pod, Duration ahead) {
    env.aerospike().server(pod.key()).ifPresent(server -> server.skew(ahead));
  }

  private void takesEffectWithin(Duration time) {
    Instant then = engine.now().plus(time);
    effectiveAt = then.isAfter(effectiveAt) ? then : effectiveAt;
  }

  /** Sets {@code replaceLostPodsAfter} in about one of three runs. */
  static void chooseReplacement(SimulationEnvironment env) {
    RandomStream random = env.engine().seed().stream("lost-pods");
    if (env.faultScheduler().flag("cluster", "replaces lost pods", random.happens(0.3))) {
      env.user()
          .spec()
          .replaceLostPods(
              "20s", env.faultScheduler().flag("cluster", "local PVCs", random.happens(0.5)));
    }
  }
}
