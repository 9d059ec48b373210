package io.acko.domain.disruption.checks;

import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.LostPodVolumes;
import io.acko.domain.disruption.facts.LostPods;
import io.acko.domain.disruption.facts.MissingWrites;
import io.acko.domain.disruption.facts.NamespaceFacts;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.facts.SuccessorStorage;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.observation.NodeOutage;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.status.LostNode;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.RestartReason;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The additional checks before the operator replaces a lost pod, which is a pod whose Kubernetes
 * node is unreachable or deleted. The user enables this with {@code
 * spec.lifecycle.replaceLostPodsAfter}.
 *
 * <p>No kubelet can confirm that the old server has stopped. The checks therefore verify that it
 * has left the cluster, that it cannot write to the new pod's volumes, and that its records exist
 * elsewhere.
 */
public final class LostPodChecks {
  private LostPodChecks() {}

  /** Returns the request to replace the pod. */
  public static DisruptionRequest request(NodeOutage outage) {
    return DisruptionRequest.repair(outage.pod().name(), RestartReason.NODE_LOST);
  }

  /**
   * Returns when the pod may be replaced; empty if the start of the outage is unknown. The wait
   * begins at the latest of three times: when the Kubernetes node failed, when the server left the
   * cluster, and when the pod was created. The creation of an unscheduled pod counts only if it is
   * unknown when the server left. The wait is thus not shortened by a wrong clock on the
   * unreachable Kubernetes node, or by an earlier failure of the server. For a deleted Node, the
   * first of these times is not known.
   */
  public static Optional<Instant> dueAt(
      ObservedCluster observed, PersistedOperatorState state, NodeOutage outage) {
    ObservedPod pod = outage.pod();
    Optional<Instant> left =
        Optional.ofNullable(state.disruption().lostNodes().get(pod.name())).map(LostNode::since);
    Optional<Instant> created = pod.creationTime().filter(_ -> !pod.awaitsNode() || left.isEmpty());
    return Stream.of(outage.node().since(), left, created)
        .flatMap(Optional::stream)
        .max(Instant::compareTo)
        .flatMap(since -> observed.resource().replaceLostPodsAfter().map(since::plus));
  }

  static List<String> checkVolumesExclusive(SafetyContext context) {
    return LostPods.outage(context)
        .map(outage -> LostPodVolumes.obstacles(context.observed(), outage))
        .orElse(List.of());
  }

  static List<String> checkLostLongEnough(SafetyContext context) {
    Optional<Instant> due =
        LostPods.outage(context)
            .flatMap(outage -> dueAt(context.observed(), context.operatorState(), outage));
    if (due.isEmpty()) {
      return List.of("the operator does not know when the Kubernetes node was lost");
    }
    return context.now().isBefore(due.get())
        ? List.of(
            "spec.lifecycle.replaceLostPodsAfter ends at "
                + due.get().truncatedTo(ChronoUnit.SECONDS))
        : List.of();
  }

  /**
   * Checks that the server of the lost pod has left the cluster. A kubelet can be cut off while its
   * server runs. That server may hold writes that no other node has. It would also keep its
   * replacement out of the cluster, because both have the same node ID.
   */
  static List<String> checkServerGone(SafetyContext context) {
    String pod = context.targets().getFirst();
    if (context.node(pod).known().isPresent()) {
      return List.of("the server of " + pod + " still responds");
    }
    int size = context.members().size();
    return context.nodes().stream().anyMatch(node -> node.membership().size().is(size + 1))
        ? List.of("the other Aerospike nodes still count " + pod + " as a member")
        : List.of();
  }

  /**
   * Checks in the recorded history that the records of the lost pod also exist on other nodes.
   *
   * <p>The configured replication factor does not prove that. The node may have been lost while
   * replicas were still being created, as after a scale-up from one node. Or {@code
   * maxIgnorablePods} may have excluded the pod, so that the cluster counted as stable without the
   * records on its PVCs.
   */
  static List<Obstacle> checkWasReplicated(SafetyContext context) {
    String pod = context.targets().getFirst();
    SortedMap<String, String> risks = new TreeMap<>();
    for (String name : NamespaceFacts.names(context)) {
      Optional<String> tooManyLost = NodeLossChecks.tooManyLost(context, name);
      if (tooManyLost.isPresent() && SuccessorStorage.lossOnStop(context, name).isPresent()) {
        risks.put(name, tooManyLost.get());
      } else if (context.facts(pod).isNew() && LostPods.replacesPvcs(context, pod)) {
        risks.put(
            name,
            "namespace %s may have records only on the PVCs of %s, which was not a member when the cluster was last stable"
                .formatted(name, pod));
      } else if (new MissingWrites(context, name).needProtection()
          && SuccessorStorage.lossOnStop(context, name).isPresent()) {
        risks.put(
            name,
            "namespace " + name + " may lack writes that a node without free blocks rejected");
      }
    }
    return NodeLossChecks.unlessAccepted(context, risks);
  }

  /**
   * Returns whether the target is a lost pod whose replacement starts with the same replication
   * factors as the running nodes. That replacement must not wait for a pending change of a factor,
   * because the change itself waits for the lost pod.
   */
  static boolean startsWithRunningFactors(SafetyContext context) {
    ObservedCluster observed = context.observed();
    return LostPods.outage(context)
        .flatMap(lost -> observed.object(observed.resource().names().configMap(lost.pod().rack())))
        .map(file -> ReplicationFactors.inFile(file.body().map("data")))
        .filter(file -> !file.namespaces().isEmpty())
        .filter(
            file ->
                context.nodes().stream()
                    .allMatch(node -> ReplicationFactors.of(node).map(file::differFrom).is(false)))
        .isPresent();
  }
}
