package io.acko.domain.disruption.facts;

import io.acko.domain.disruption.records.NamespaceReports;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tracks which Aerospike node has which namespace. An added or removed namespace reaches the nodes
 * one restart at a time, and meanwhile its data is distributed over the nodes that have it (server
 * 8.1.2).
 */
public final class NamespacePresence {
  private NamespacePresence() {}

  /** Returns whether the pod is known to lack a namespace that is in the spec. */
  public static boolean lacksAny(ObservedCluster observed, String pod) {
    return desired(observed).stream().anyMatch(name -> lacks(observed, pod, name));
  }

  /** Returns whether only this pod has a namespace of which the spec requires several replicas. */
  public static boolean isOnlyPodWithAny(ObservedCluster observed, String pod) {
    Map<String, Integer> factors = ReplicationFactors.of(observed.resource().spec()).byNamespace();
    return factors.entrySet().stream()
        .filter(factor -> factor.getValue() > 1)
        .map(Map.Entry::getKey)
        .anyMatch(
            name ->
                observed.pods().stream()
                    .map(ObservedPod::name)
                    .filter(other -> !lacks(observed, other, name))
                    .toList()
                    .equals(List.of(pod)));
  }

  /** Returns whether the spec has the namespace. */
  public static boolean isInSpec(SafetyContext context, String name) {
    return desired(context.observed()).contains(name);
  }

  /** Returns the pods that have the namespace or did not report their namespaces. */
  public static List<String> podsWithNamespace(
      SafetyContext context, List<String> pods, String name) {
    return new NamespaceReports(context.observed(), name).podsThatMayHaveIt(pods);
  }

  /** Returns whether the members have different namespaces. */
  public static boolean differ(SafetyContext context) {
    return context.members().stream()
            .flatMap(pod -> of(context.observed(), pod).stream())
            .distinct()
            .count()
        > 1;
  }

  /**
   * Returns whether members have different namespaces and the pending restarts would not fix that.
   */
  public static boolean differPermanently(SafetyContext context) {
    ObservedCluster observed = context.observed();
    return differ(context)
        && context.members().stream()
            .filter(context.revisions()::isCurrent)
            .flatMap(pod -> of(observed, pod).stream())
            .anyMatch(names -> !names.equals(desired(observed)));
  }

  /**
   * Returns whether an unreachable target may run a configuration that no member has. An example is
   * the first pod that a rollout has restarted.
   */
  public static boolean targetMayHaveOtherNamespaces(SafetyContext context) {
    List<String> known =
        hashes(
            context,
            context.members().stream().filter(pod -> of(context.observed(), pod).isPresent()));
    return !known.containsAll(
        hashes(
            context,
            context.targets().stream()
                .filter(pod -> context.facts(pod).data() == PodFacts.Data.UNKNOWN)));
  }

  private static List<String> hashes(SafetyContext context, Stream<String> pods) {
    return pods.flatMap(pod -> context.pod(pod).stream()).map(ObservedPod::runningHash).toList();
  }

  private static boolean lacks(ObservedCluster observed, String pod, String name) {
    return of(observed, pod).filter(names -> !names.contains(name)).isPresent();
  }

  private static Optional<Set<String>> of(ObservedCluster observed, String pod) {
    return observed.node(pod).flatMap(AerospikeNodeInfo::namespaces).known().map(Map::keySet);
  }

  private static Set<String> desired(ObservedCluster observed) {
    return ReplicationFactors.of(observed.resource().spec()).namespaces();
  }
}
