package io.acko.domain.capacity;

import io.acko.domain.aerospike.info.GetConfigContext;
import io.acko.domain.aerospike.parameter.ConfNumberParser;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.CapacitySetting;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.DynamicSetting;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The storage and memory of one Aerospike node, as an input of a capacity forecast. A {@link
 * Layout} has one instance for each pod.
 *
 * @param id its Aerospike node ID, which determines the partitions that it is assigned
 * @param start whether and how its server starts in the change
 */
public record NodeCapacity(
    String pod,
    Reading<String> id,
    Map<String, NodeStorage> namespaces,
    NodeMemory memory,
    Start start) {

  /**
   * Whether the server starts during the change. That matters because a starting server loads all
   * records from its storage.
   */
  public enum Start {
    /** The server keeps running. */
    NONE,
    /** The server keeps its node ID, so it is assigned the same partitions that it has loaded. */
    SAME_ID,
    /**
     * The server has another node ID, so it gets other partitions. It keeps the loaded partitions
     * until their migration has ended (server 8.1.2).
     */
    NEW_ID
  }

  public boolean starts() {
    return start != Start.NONE;
  }

  /**
   * Returns this starting node with the node ID that it will have after the start. If that ID is
   * unknown, it is assumed to differ from the present ID.
   */
  public NodeCapacity startingAs(Reading<String> next) {
    boolean isSame = next.known().isPresent() && next.equals(id);
    return isSame ? this : new NodeCapacity(pod, next, namespaces, memory, Start.NEW_ID);
  }

  /** Returns the node with the limits of a rack. It drops namespaces that the spec lacks. */
  public NodeCapacity asSpecified(ClusterSpec spec, Rack rack, ObjectNames names) {
    SortedMap<String, NodeStorage> configured = new TreeMap<>();
    NamespaceLimits.blocks(spec, rack, names)
        .forEach(
            (name, block) -> {
              NodeStorage storage = namespaces.get(name);
              if (storage != null) {
                configured.put(name, storage.withLimits(storage.limits().configuredBy(block)));
              }
            });
    return new NodeCapacity(
        pod, id, configured, memory.withPodLimit(NodeMemory.limitIn(spec)), start);
  }

  /** Returns the running node with the memory limit of the spec. */
  public NodeCapacity resizedTo(ClusterSpec spec) {
    return withPodLimit(NodeMemory.limitIn(spec));
  }

  /** Returns the node as it starts again, with these namespaces empty. */
  public NodeCapacity restarted(Collection<String> emptied) {
    SortedMap<String, NodeStorage> kept = new TreeMap<>(namespaces);
    emptied.forEach(
        name -> kept.computeIfPresent(name, (_, storage) -> NodeStorage.empty(storage.limits())));
    return new NodeCapacity(pod, id, kept, memory, Start.SAME_ID);
  }

  /**
   * Returns the node after a {@code set-config}. The node is unchanged if the setting is not a
   * capacity setting.
   */
  public NodeCapacity with(DynamicSetting change) {
    Optional<CapacitySetting> setting = CapacitySetting.named(change.name());
    Optional<Long> value = ConfNumberParser.size(change.value()).map(Number::longValue);
    if (setting.isEmpty()
        || value.isEmpty()
        || !(change.context() instanceof GetConfigContext.Namespace(String namespace))) {
      return this;
    }
    return withLimits(namespace, limits -> limits.with(setting.get(), value.get()));
  }

  NodeCapacity running() {
    return new NodeCapacity(pod, id, namespaces, memory, Start.NONE);
  }

  /** Returns another running node with the same limits. */
  NodeCapacity copyAs(String name) {
    return new NodeCapacity(
        name,
        new Reading.Unknown<>("not reported"),
        restarted(namespaces.keySet()).namespaces,
        memory,
        Start.NONE);
  }

  NodeCapacity withStorage(String namespace, UnaryOperator<NodeStorage> change) {
    SortedMap<String, NodeStorage> changed = new TreeMap<>(namespaces);
    changed.computeIfPresent(namespace, (_, storage) -> change.apply(storage));
    return new NodeCapacity(pod, id, changed, memory, start);
  }

  NodeCapacity withLimits(String namespace, UnaryOperator<NamespaceLimits> change) {
    return withStorage(namespace, storage -> storage.withLimits(change.apply(storage.limits())));
  }

  DeadRecords dead(String namespace) {
    NodeStorage storage = namespaces.get(namespace);
    return storage == null ? DeadRecords.NONE : storage.dead();
  }

  NodeCapacity withPodLimit(double bytes) {
    return new NodeCapacity(pod, id, namespaces, memory.withPodLimit(bytes), start);
  }

  /**
   * Takes each limit of the other node that gives more room; the sizes only if the node restarts.
   */
  NodeCapacity raisedTo(NodeCapacity other, boolean restarts) {
    NodeCapacity raised =
        restarts && other.memory.podLimitBytes() > memory.podLimitBytes()
            ? withPodLimit(other.memory.podLimitBytes())
            : this;
    for (Map.Entry<String, NodeStorage> namespace : other.namespaces.entrySet()) {
      NamespaceLimits desired = namespace.getValue().limits();
      raised =
          raised.withLimits(
              namespace.getKey(),
              limits -> limits.raisedTo(desired).withAtLeast(restarts ? desired.totalBytes() : 0));
    }
    return raised;
  }
}
