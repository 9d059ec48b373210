package io.acko.domain.disruption.facts;

import io.acko.domain.capacity.Layout;
import io.acko.domain.capacity.NamespaceLimits;
import io.acko.domain.capacity.NodeMemory;
import io.acko.domain.capacity.NodeStorage;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedStorageUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the Aerospike nodes that are so full that they reject writes, and decides whether the spec
 * gives them more room. A full node normally blocks restarts, but the restart that adds room must
 * be allowed.
 */
public final class FullNodes {
  /** The parts of the spec that decide how much system memory a server has. */
  private static final List<Function<JsonObject, Optional<JsonValue>>> MEMORY_FIELDS =
      List.of(
          spec -> spec.at("podSpec", "aerospikeContainer", "resources"),
          spec -> spec.at("podSpec", "nodeSelector"),
          spec -> spec.at("podSpec", "affinity"),
          spec -> spec.at("aerospikeConfig", "service", "cgroup-mem-tracking"),
          spec -> spec.get("k8sNodeBlockList"),
          spec -> spec.get("rackConfig"));

  /** One namespace on one node. */
  public record Node(String pod, String name, AerospikeNodeInfo info, ObservedNamespace namespace) {
    ObservedStorageUsage storage() {
      return namespace.storage();
    }

    /**
     * Returns whether the namespace is full or has reached a memory limit. Memory is checked
     * separately: the server updates {@code stop_writes} every 10 s, so the flag may not yet show
     * what the last migrations added to memory. The storage limits need no such check here, because
     * the capacity forecast checks them.
     */
    boolean isFull() {
      return namespace.isFull()
          || storage().indexesPercent() >= 100
          || storage().memoryHeadroom(info.host().freeMemoryPercent()) < 0;
    }

    /**
     * Describes the node's state for a message. A node without free blocks may still accept client
     * writes into partly filled blocks, but migrations fill those blocks and then stall (server
     * 8.1.2).
     */
    public String state() {
      return isOutOfBlocks() && !namespace.stopWrites().is(true)
          ? " has no free block for migrations"
          : " is in stop-writes";
    }

    NamespaceLimits limits() {
      return NamespaceLimits.of(storage());
    }

    boolean isOutOfBlocks() {
      return storage().hasAtMostWritableBlocks(0);
    }
  }

  private FullNodes() {}

  /**
   * Returns the full nodes. A namespace that is being removed is left out, because the last nodes
   * that have it may fill up during the rollout.
   */
  public static List<Node> of(SafetyContext context) {
    return nodes(context).stream()
        .filter(node -> node.isFull() && NamespacePresence.isInSpec(context, node.name()))
        .toList();
  }

  /** Returns whether the pod is out of free blocks, and its restart gives it more blocks. */
  static boolean getsFreeBlocks(SafetyContext context, String pod) {
    return nodes(context).stream()
        .filter(node -> node.pod().equals(pod) && node.isOutOfBlocks())
        .anyMatch(node -> addsRoom(context, List.of(node), Node::limits));
  }

  /**
   * Returns whether the pod lacks a namespace that its restart gives it, such as one whose removal
   * was reverted. The pod then takes its share of the records from the nodes that have them now.
   */
  static boolean getsNamespace(SafetyContext context, String pod, String namespace) {
    return NamespacePresence.isInSpec(context, namespace)
        && NamespacePresence.podsWithNamespace(context, List.of(pod), namespace).isEmpty();
  }

  private static boolean targetsGetNamespace(SafetyContext context, String namespace) {
    return context.effect().returns() == Effect.Returns.AS_SPECIFIED
        && context.targets().stream().anyMatch(pod -> getsNamespace(context, pod, namespace));
  }

  private static List<Node> nodes(SafetyContext context) {
    List<Node> nodes = new ArrayList<>();
    for (String pod : context.members()) {
      if (context.node(pod) instanceof Reading.Known(var info)
          && info.namespaces() instanceof Reading.Known(var all)) {
        all.forEach((name, namespace) -> nodes.add(new Node(pod, name, info, namespace)));
      }
    }
    return nodes;
  }

  /** Returns whether a restart with the spec gives a node more room. */
  public static boolean addsRoom(SafetyContext context) {
    return addsRoom(context, nodes(context), Node::limits);
  }

  /**
   * Returns whether a restart with the spec gives a node more room than it has in the layout. The
   * layout supplies the limits to compare with, such as those predicted after the earlier steps of
   * a change.
   */
  public static boolean addsRoom(SafetyContext context, Layout layout) {
    return layout.replicas().keySet().stream().anyMatch(name -> addsRoom(context, layout, name));
  }

  /**
   * Returns whether a restart with the spec gives this namespace more room than it has in the
   * layout.
   */
  public static boolean addsRoom(SafetyContext context, Layout layout, String namespace) {
    return addsRoom(
        context,
        nodes(context).stream().filter(node -> node.name().equals(namespace)).toList(),
        node ->
            layout
                .node(node.pod())
                .map(one -> one.namespaces().get(node.name()))
                .map(NodeStorage::limits)
                .orElseGet(node::limits));
  }

  /**
   * Compares the spec with the limits of the running nodes, so that the result is also correct
   * after a reverted edit.
   */
  private static boolean addsRoom(
      SafetyContext context, List<Node> nodes, Function<Node, NamespaceLimits> running) {
    return nodes.stream()
        .anyMatch(
            node ->
                raisesLimits(context, node, running.apply(node))
                    || addsMemory(context, node)
                    || (node.isFull() && targetsGetNamespace(context, node.name()))
                    // A server reads the size of an expanded raw device only at startup.
                    || (node.storage().devices() > 0
                        && context
                            .pod(node.pod())
                            .filter(pod -> context.isRestartRequested(pod))
                            .isPresent()));
  }

  /**
   * Returns whether the spec raises the node's limits. If the node lacks memory, a smaller storage
   * size counts too, because in-memory storage then takes less memory.
   */
  private static boolean raisesLimits(SafetyContext context, Node node, NamespaceLimits running) {
    return context
        .pod(node.pod())
        .flatMap(pod -> context.spec().rack(pod.rack()))
        .map(
            rack ->
                NamespaceLimits.blocks(context.spec(), rack, context.observed().names())
                    .get(node.name()))
        .map(running::configuredBy)
        .filter(
            desired ->
                running.areRaisedBy(desired)
                    || (lacksMemory(node) && desired.totalBytes() < running.totalBytes()))
        .isPresent();
  }

  /**
   * Returns whether the spec may give the node more system memory. A higher memory limit counts if
   * the namespace is not full. If the node lacks memory, any change of the {@link #MEMORY_FIELDS}
   * counts.
   */
  private static boolean addsMemory(SafetyContext context, Node node) {
    JsonObject desired = context.spec().document();
    JsonObject applied = context.observed().status().appliedSpec().orElse(desired);
    double limit = NodeMemory.limitIn(context.spec().version(applied));
    if (limit > 0 && NodeMemory.limitIn(context.spec()) > limit && !node.namespace().isFull()) {
      return true;
    }
    return lacksMemory(node)
        && MEMORY_FIELDS.stream().anyMatch(one -> !one.apply(applied).equals(one.apply(desired)));
  }

  private static boolean lacksMemory(Node node) {
    return node.storage().memoryHeadroom(node.info().host().freeMemoryPercent()) <= 0;
  }
}
