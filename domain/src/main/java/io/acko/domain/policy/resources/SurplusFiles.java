package io.acko.domain.policy.resources;

import io.acko.domain.disruption.facts.RestartWitnesses;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.facts.SurplusNamespaces;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.RestartWitness;
import io.acko.domain.observation.StartupFiles;
import java.util.List;
import java.util.Optional;

/**
 * Builds the ConfigMap entries with which a starting pod decides whether its records are surplus.
 * None of them is a proof: the pod gets that from the running servers.
 */
final class SurplusFiles {
  static final List<String> KEYS =
      List.of(
          StartupFiles.SURPLUS_NAMESPACES,
          StartupFiles.COMMIT_ALL_NAMESPACES,
          StartupFiles.UNWATCHED_PODS,
          StartupFiles.RESTART_WITNESS);

  private final SafetyContext facts;

  /** The same for all racks. It takes a capacity forecast for the absence of each pod. */
  private final List<String> allowed;

  SurplusFiles(SafetyContext facts) {
    this.facts = facts;
    this.allowed = SurplusNamespaces.allowed(facts);
  }

  /** Returns the desired entries of a rack. */
  JsonObject of(int rack) {
    return JsonObject.build()
        .putText(StartupFiles.COMMIT_ALL_NAMESPACES, lines(SurplusNamespaces.committingAll(facts)))
        .build()
        .overlaidBy(permissions(rack));
  }

  /** Returns the entries that let a pod start empty. They must be right even if the spec waits. */
  JsonObject permissions(int rack) {
    List<String> unwatched =
        facts.observed().pods().stream()
            .filter(pod -> !pod.containers().hasSurplusScript())
            .map(ObservedPod::name)
            .toList();
    return JsonObject.build()
        .putText(StartupFiles.SURPLUS_NAMESPACES, lines(allowed))
        .putText(StartupFiles.UNWATCHED_PODS, lines(unwatched).filter(_ -> !allowed.isEmpty()))
        .putText(
            StartupFiles.RESTART_WITNESS,
            RestartWitnesses.stillValid(facts, rack).map(RestartWitness::text))
        .build();
  }

  private static Optional<String> lines(List<String> names) {
    return names.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", names) + "\n");
  }
}
