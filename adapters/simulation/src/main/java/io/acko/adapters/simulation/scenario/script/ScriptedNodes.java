package io.acko.adapters.simulation.scenario.script;

import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.timeline.EventLog;
import io.acko.domain.spec.ObjectKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** The Kubernetes nodes of a scenario, which can be drained, failed and restored. */
public final class ScriptedNodes {
  /**
   * A placeholder that a script can use for the name of the cluster's first pod. The real name
   * depends on the racks.
   */
  public static final String FIRST_POD = "the first pod";

  /** The eviction retry interval of {@code kubectl drain}. */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

  private final SimulationEnvironment env;
  private final BiConsumer<EventLog.Actor, String> timeline;
  private final List<String> names;
  private final EvictionApi evictions;
  private final TreeSet<String> draining = new TreeSet<>();

  /**
   * The drained or failed Kubernetes nodes, by the name that the script used. A script can identify
   * a node by a pod on it. That pod may then move, but its name must mean the same node until the
   * node is restored.
   */
  private final Map<String, String> resolved = new TreeMap<>();

  ScriptedNodes(SimulationEnvironment env, int count, BiConsumer<EventLog.Actor, String> timeline) {
    this.env = env;
    this.timeline = timeline;
    evictions = new EvictionApi(env.kubernetes().store());
    if (count == 1) {
      env.kubernetes().useSingleMachine();
    } else {
      env.kubernetes().setNodeCount(count);
    }
    names = env.kubernetes().nodes();
  }

  /** Resolves a node name or a pod name to a Kubernetes node. */
  Optional<String> resolve(String reference) {
    if (names.contains(reference)) {
      return Optional.of(reference);
    }
    Optional<String> here =
        pod(reference).map(pod -> pod.pod().node()).filter(node -> !node.isEmpty());
    return Optional.ofNullable(resolved.get(reference)).or(() -> here);
  }

  void drain(String reference, String node) {
    resolved.put(reference, node);
    env.kubernetes().cordon(node, /* cordoned= */ true);
    if (draining.add(node)) {
      evictAll(node, new TreeSet<>());
    }
  }

  /** Retries until the node is empty. Records only the first rejected eviction of each pod. */
  private void evictAll(String node, Set<String> rejected) {
    if (!draining.contains(node)) {
      return;
    }
    for (StoredObject pod : on(node)) {
      if (!pod.terminating()) {
        evict(pod, rejected);
      }
    }
    if (on(node).isEmpty()) {
      draining.remove(node);
      report("drain of " + node + " finished");
    } else {
      env.engine().after(RETRY_DELAY, () -> evictAll(node, rejected));
    }
  }

  private void evict(StoredObject pod, Set<String> rejected) {
    String name = pod.key().name();
    env.engine().addTrace("drain", "evicts", name);
    // The simulation checks every eviction by a drain against the PDB.
    // Without a PDB, the eviction is therefore recorded as a plain deletion by the user.
    boolean hasPdb =
        !env.kubernetes().store().list(ObjectKind.POD_DISRUPTION_BUDGET.kind()).isEmpty();
    if (evictions.evict(
            hasPdb ? StoreWriter.DRAIN : StoreWriter.USER, pod.key(), WriteCondition.ANY)
        instanceof WriteResponse.Accepted) {
      report("drain evicts " + name);
    } else if (rejected.add(name)) {
      report("drain is blocked: the PDB protects " + name);
    }
  }

  private void report(String text) {
    timeline.accept(EventLog.Actor.KUBERNETES, text);
  }

  void fail(String reference, String node) {
    resolved.put(reference, node);
    env.kubernetes().cordon(node, /* cordoned= */ true);
    for (StoredObject pod : on(node)) {
      env.aerospike().kill(pod.key());
      env.kubernetes().failNodeOf(pod.key());
    }
  }

  void restore(String reference, String node) {
    resolved.remove(reference);
    draining.remove(node);
    env.kubernetes().cordon(node, /* cordoned= */ false);
  }

  boolean isDraining() {
    return !draining.isEmpty();
  }

  private List<StoredObject> on(String node) {
    return env.user().pods().stream().filter(pod -> pod.pod().node().equals(node)).toList();
  }

  private Optional<StoredObject> pod(String name) {
    if (name.equals(FIRST_POD)) {
      return env.user().pods().stream().findFirst();
    }
    String namespace = env.user().cluster().map(one -> one.key().namespace()).orElse("");
    return env.kubernetes().store().get(new ObjectKey(Kinds.POD, namespace, name));
  }
}
