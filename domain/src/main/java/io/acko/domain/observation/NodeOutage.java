package io.acko.domain.observation;

import io.acko.domain.failure.Advice;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Reading;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A pod that depends on a Kubernetes node that is not Ready: it is scheduled on that node, or it is
 * Pending because only that node can access one of its volumes.
 *
 * @param pvcs the PVCs that keep the pod Pending; empty if the pod is scheduled
 */
public record NodeOutage(ObservedPod pod, KubernetesNodeHealth node, List<String> pvcs) {
  private static final String TWO_WRITERS =
      "what the pod holds outside a PVC is lost, and if the old server still runs, two servers can write to one volume and damage it";

  public NodeOutage {
    pvcs = List.copyOf(pvcs);
  }

  /** Returns the outage of each affected pod. */
  public static List<NodeOutage> of(ObservedCluster observed) {
    return observed.unwatched().nodeHealth().isEmpty()
        ? List.of()
        : observed.pods().stream().flatMap(pod -> of(observed, pod).stream()).toList();
  }

  /** Returns the outage of a pod; empty if its node is Ready or was not read. */
  public static Optional<NodeOutage> of(ObservedCluster observed, ObservedPod pod) {
    if (!pod.awaitsNode()) {
      return pod.nodeName()
          .filter(_ -> mayAffect(pod))
          .flatMap(name -> unhealthy(observed, name))
          .map(node -> new NodeOutage(pod, node, List.of()));
    }
    SortedMap<String, KubernetesNodeHealth> byPvc = new TreeMap<>();
    Map<String, String> hosts = observed.unwatched().volumeHosts();
    observed
        .volumesOf(pod.name())
        .forEach(
            (pvc, volume) ->
                Optional.ofNullable(hosts.get(volume))
                    .flatMap(name -> unhealthy(observed, name))
                    .ifPresent(node -> byPvc.put(pvc, node)));
    return byPvc.values().stream()
        .findFirst()
        .map(node -> new NodeOutage(pod, node, List.copyOf(byPvc.keySet())));
  }

  /**
   * Returns whether an outage could affect this pod. Kubernetes marks every pod of a failed
   * Kubernetes node as not ready, so the operator need not read the Node of a ready pod.
   */
  static boolean mayAffect(ObservedPod pod) {
    return !pod.ready() || pod.terminating();
  }

  /**
   * Returns the problem, which names the node and what the user can do.
   *
   * @param hasCopiesElsewhere whether other pods are known to have all records of this pod
   */
  public Problem problem(ObservedCluster observed, boolean hasCopiesElsewhere) {
    String volumes =
        pvcs.isEmpty() ? "" : ", and no other node can access PVC " + String.join(", ", pvcs);
    return new Problem(
        Reason.KUBERNETES_NODE_DOWN,
        pod.name(),
        pod.name() + ": " + node.text() + volumes,
        advice(observed, hasCopiesElsewhere));
  }

  private Advice advice(ObservedCluster observed, boolean hasCopiesElsewhere) {
    String namespace = observed.resource().key().namespace();
    if (!pvcs.isEmpty()) {
      return Advice.of("restore the node")
          .or(
              new LastResort(
                  "if the node cannot return, delete the PVCs and the pod",
                  "kubectl delete -n %s pvc/%s pod/%s"
                      .formatted(namespace, String.join(" pvc/", pvcs), pod.name()),
                  hasCopiesElsewhere
                      ? "the pod starts empty, and the other pods must copy its records to it"
                      : LastResort.LOSES_ONLY_COPIES));
    }
    String force = "kubectl delete -n " + namespace + " pod " + pod.name() + " --force";
    String taint =
        "kubectl taint node %s %s=nodeshutdown:NoExecute"
            .formatted(node.name(), KubernetesNodeHealth.OUT_OF_SERVICE);
    return switch (node.state()) {
      case READY, NOT_READY -> Advice.of("repair the node, or drain it to move the pod");
      case UNREACHABLE ->
          node.outOfService()
              ? Advice.of("wait until Kubernetes has removed the pod")
                  .or(
                      new LastResort(
                          "if Kubernetes does not remove the pod, force its deletion",
                          force,
                          TWO_WRITERS))
              : Advice.of("restore the node")
                  .or(
                      new LastResort(
                          "only if the node cannot return, shut it down and then taint it",
                          taint,
                          TWO_WRITERS));
      case DELETED ->
          Advice.of(
              "make sure that the machine is shut down, because Kubernetes removes the pod and starts a new one");
    };
  }

  private static Optional<KubernetesNodeHealth> unhealthy(ObservedCluster observed, String node) {
    return Optional.ofNullable(observed.unwatched().nodeHealth().get(node))
        .flatMap(Reading::known)
        .filter(health -> health.state() != KubernetesNodeHealth.State.READY);
  }
}
