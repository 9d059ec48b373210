package io.acko.adapters.simulation.scenario.script;

import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.chart.EventLog;
import io.acko.adapters.simulation.scenario.chart.TimelineRecorder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The nodes of the Kubernetes cluster, as far as a script drains, loses and repairs them. */
public final class ScriptedNodes {
  /** How long a drain waits after a refusal, as {@code kubectl drain} does. */
  private static final Duration AGAIN = Duration.ofSeconds(5);

  private final SimulationEnvironment stage;
  private final TimelineRecorder recorder;
  private final List<String> names;
  private final EvictionApi evictions;
  private final TreeSet<String> draining = new TreeSet<>();

  /** Which node a word of the script meant when it was first used, by the word. */
  private final Map<String, String> meant = new TreeMap<>();

  ScriptedNodes(SimulationEnvironment stage, int count, TimelineRecorder recorder) {
    this.stage = stage;
    this.recorder = recorder;
    names = names(count);
    evictions = new EvictionApi(stage.kubernetes().store());
    stage.kubernetes().hosts(names);
  }

  /** The names of so many nodes. */
  public static List<String> names(int count) {
    return IntStream.range(0, count).mapToObj(i -> "host-" + (char) ('a' + i)).toList();
  }

  /** The node that a word means: its own name, or that of a pod that runs on it. */
  Optional<String> meaning(String word) {
    if (names.contains(word)) {
      return Optional.of(word);
    }
    Optional<String> here = pod(word).map(pod -> pod.pod().node()).filter(node -> !node.isEmpty());
    return Optional.ofNullable(meant.get(word)).or(() -> here);
  }

  void drain(String word, String node) {
    meant.put(word, node);
    stage.kubernetes().cordon(node, true);
    if (draining.add(node)) {
      evictAll(node, new TreeSet<>());
    }
  }

  /** Asks until the node is empty, and tells only the first refusal for each pod. */
  private void evictAll(String node, Set<String> refused) {
    if (!draining.contains(node)) {
      return;
    }
    for (StoredObject pod : on(node)) {
      if (!pod.terminating()) {
        evict(pod, refused);
      }
    }
    if (on(node).isEmpty()) {
      draining.remove(node);
      tell("the drain of " + node + " is done");
    } else {
      stage.world().after(AGAIN, () -> evictAll(node, refused));
    }
  }

  private void evict(StoredObject pod, Set<String> refused) {
    String name = pod.key().name();
    stage.world().note("drain", "evicts", name);
    if (evictions.evict(StoreWriter.USER, pod.key(), WriteCondition.ANY)
        instanceof WriteResponse.Accepted) {
      tell("the drain evicts " + name);
    } else if (refused.add(name)) {
      tell("the drain waits: the disruption budget keeps " + name);
    }
  }

  private void tell(String text) {
    recorder.tell(EventLog.Actor.KUBERNETES, text);
  }

  void lose(String word, String node) {
    meant.put(word, node);
    stage.kubernetes().cordon(node, true);
    for (StoredObject pod : on(node)) {
      stage.fabric().kill(pod.key());
      stage.kubernetes().loseHostOf(pod.key());
    }
  }

  void back(String word, String node) {
    meant.remove(word);
    draining.remove(node);
    stage.kubernetes().cordon(node, false);
  }

  /** Whether a node still has pods that are to leave it. */
  boolean isDraining() {
    return !draining.isEmpty();
  }

  private List<StoredObject> on(String node) {
    return stage.user().pods().stream().filter(pod -> pod.pod().node().equals(node)).toList();
  }

  private Optional<StoredObject> pod(String name) {
    String namespace = stage.user().cluster().map(one -> one.key().namespace()).orElse("");
    return stage.kubernetes().store().get(new ObjectKey(Kinds.POD, namespace, name));
  }
}
