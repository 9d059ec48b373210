package io.acko.domain.disruption;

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
 * Which server has which namespace. One that is added or taken away reaches the servers one restart
 * after the other, and meanwhile its records are spread over those that have it (8.1.2).
 */
public final class NamespacePresence {
  private NamespacePresence() {}

  /** Whether the server of a pod is known to be without one that the spec names. */
  public static boolean lacksAny(ObservedCluster observed, String pod) {
    return wanted(observed).stream().anyMatch(name -> lacks(observed, pod, name));
  }

  static boolean isWanted(SafetyContext scene, String name) {
    return wanted(scene.observed()).contains(name);
  }

  /** Those of some pods that have a namespace, or do not say. */
  static List<String> holders(SafetyContext scene, List<String> pods, String name) {
    return pods.stream().filter(pod -> !lacks(scene.observed(), pod, name)).toList();
  }

  static boolean differ(SafetyContext scene) {
    return scene.members().stream()
            .flatMap(pod -> of(scene.observed(), pod).stream())
            .distinct()
            .count()
        > 1;
  }

  /** Whether members differ, and no restart that is still to come would make them alike. */
  static boolean differForGood(SafetyContext scene) {
    ObservedCluster observed = scene.observed();
    return differ(scene)
        && scene.members().stream()
            .filter(scene.revisions()::isCurrent)
            .flatMap(pod -> of(observed, pod).stream())
            .anyMatch(names -> !names.equals(wanted(observed)));
  }

  /** Whether one that does not answer may run with a file that no member has, as a roll's first. */
  static boolean subjectMayHaveOthers(SafetyContext scene) {
    List<String> known =
        hashes(
            scene, scene.members().stream().filter(pod -> of(scene.observed(), pod).isPresent()));
    return !known.containsAll(
        hashes(scene, scene.subjects().stream().filter(scene::mayHoldRecords)));
  }

  private static List<String> hashes(SafetyContext scene, Stream<String> pods) {
    return pods.flatMap(pod -> scene.pod(pod).stream()).map(ObservedPod::runningHash).toList();
  }

  private static boolean lacks(ObservedCluster observed, String pod, String name) {
    return of(observed, pod).filter(names -> !names.contains(name)).isPresent();
  }

  private static Optional<Set<String>> of(ObservedCluster observed, String pod) {
    return observed.node(pod).then(AerospikeNodeInfo::namespaces).known().map(Map::keySet);
  }

  private static Set<String> wanted(ObservedCluster observed) {
    return ReplicationFactors.of(observed.resource().spec()).namespaces();
  }
}
