package io.acko.domain.disruption.checks;

import io.acko.domain.disruption.facts.Effect;
import io.acko.domain.disruption.facts.EphemeralStorage;
import io.acko.domain.disruption.facts.MissingWrites;
import io.acko.domain.disruption.facts.NamespaceFacts;
import io.acko.domain.disruption.facts.RefillRequest;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.facts.SurplusNamespaces;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.status.RefillPlan;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides whether a pod whose server cannot start may be refilled (ADR 0073). A refill empties the
 * pod's storage, and the other Aerospike nodes then copy the records back to it.
 *
 * <p>That is safe only if the other nodes have every record. The broken server cannot report what
 * it holds, so the decision uses the recorded history since the cluster was last stable.
 */
public final class BrokenPodRefills {
  private BrokenPodRefills() {}

  /**
   * Returns the refill plan for a repair that has passed the safety checks. There is no plan if the
   * repair is not a refill.
   */
  public static Optional<RefillPlan> plan(SafetyContext context) {
    return context.effect().stops() == Effect.Stops.STORED_COPY
        ? Optional.of(new RefillPlan(emptied(context), !context.effect().skipsMigrations()))
        : Optional.empty();
  }

  static List<Obstacle> check(SafetyContext context) {
    ObservedPod pod = target(context);
    for (String name : emptied(context)) {
      // Even if the user accepts data loss, a refill needs another node to copy from.
      if (!PlannedRefills.isReplicated(
          context.nodes(), name, ObservedNamespace::configuredReplicationFactor)) {
        return List.of(
            Obstacle.of(
                "no other Aerospike node reports replicas of namespace %s, so %s keeps its storage; start the other pods"
                    .formatted(name, pod.name()),
                new LastResort(
                    "to give up the records of "
                        + pod.name()
                        + ", delete its PVCs and the pod and restore a backup",
                    LastResort.LOSES_ONLY_COPIES + ", and " + LastResort.DELETES_RETURN)));
      }
    }
    // Replacing the pod also empties its emptyDir volumes.
    Collection<String> lost =
        EphemeralStorage.volumesAtRisk(context, pod.name()).isEmpty()
            ? emptied(context)
            : NamespaceFacts.names(context);
    SortedMap<String, String> risks = new TreeMap<>();
    lost.forEach(name -> risk(context, pod.name(), name).ifPresent(why -> risks.put(name, why)));
    // While another pod is down, the refill cannot begin even if the user accepts data loss. The
    // message therefore does not offer that choice.
    if (context.nodes().size() < context.members().size()) {
      return Obstacle.ofEach(risks.values());
    }
    List<Obstacle> failures = NodeLossChecks.unlessAccepted(context, risks);
    return failures.isEmpty() && !pod.server().isKnownToBeDown()
        ? List.of(
            Obstacle.of(
                "the server of "
                    + pod.name()
                    + " may run; the refill begins when it has failed again"))
        : failures;
  }

  private static Optional<String> risk(SafetyContext context, String pod, String name) {
    boolean wasMember =
        context.lastStable().filter(stable -> stable.pods().containsKey(pod)).isPresent();
    if (!wasMember) {
      return Optional.of(
          "namespace %s may have records only on %s, which is not known to have been a member when the cluster was last stable"
              .formatted(name, pod));
    }
    return NodeLossChecks.tooManyLost(context, name)
        .or(
            () ->
                new MissingWrites(context, name)
                    .evidence()
                    .map(why -> "namespace " + name + " " + why))
        .or(
            () ->
                Optional.of("namespace " + name + " acknowledges writes before it replicates them")
                    .filter(_ -> SurplusNamespaces.commitsOnMaster(context, name)))
        .map(why -> why + ", so some writes may be only on " + pod);
  }

  private static List<String> emptied(SafetyContext context) {
    return RefillRequest.namespaces(context.observed().resource(), target(context));
  }

  private static ObservedPod target(SafetyContext context) {
    return context.targetPods().findFirst().orElseThrow();
  }
}
