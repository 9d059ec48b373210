package io.acko.domain.disruption.checks;

import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.FullNodes;
import io.acko.domain.disruption.facts.RefillRequest;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.facts.SuccessorStorage;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.observation.NextStart;
import io.acko.domain.state.topology.SurplusRecords;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lets a planned restart or removal wait while the pod's agent doubts that the other servers have
 * all its records. The pod would load the deleted records in its storage, or the only copy of a
 * record would be discarded with that storage.
 */
final class OpenDoubts {
  private OpenDoubts() {}

  /** The doubt of one pod in one Aerospike namespace. */
  private record Doubted(SafetyContext context, String pod, String namespace) {
    boolean losesStorage() {
      return !context.targetsReturn()
          || !new SuccessorStorage(context, pod).loadsOldFiles(namespace);
    }

    boolean wouldStartEmpty() {
      return RefillRequest.namespaces(context, pod).anyMatch(namespace::equals)
          || SurplusRecords.allowed(context.observed()).contains(namespace);
    }

    Loss loss() {
      return losesStorage() ? Loss.UNREPLICATED_WRITES : Loss.DELETES;
    }

    String lastingCause() {
      return "deletes in namespace %s have timed out on %s, and its agent cannot confirm that the other replicas have all its records"
          .formatted(namespace, pod);
    }

    Obstacle obstacle(String consequence, String action) {
      return Obstacle.of(
              lastingCause() + ". " + consequence,
              context.dataLossOverride().offer(List.of(namespace), loss()))
          .withAction(action);
    }
  }

  /** Waits for a doubt that the agent normally refutes within seconds. */
  static List<String> checkRecent(SafetyContext context) {
    return doubts(context, NextStart.IN_DOUBT)
        .map(
            one ->
                "a delete in namespace %s has timed out on %s, and its agent is checking that no replica lacks a record"
                    .formatted(one.namespace(), one.pod()))
        .toList();
  }

  /** Asks for a choice if a doubt that may not end by itself would bring deleted records back. */
  static List<Obstacle> checkLastingKeepsStorage(SafetyContext context) {
    return doubts(context, NextStart.IN_LASTING_DOUBT)
        .filter(one -> !one.losesStorage())
        .filter(one -> context.operatorState().disruption().deletes().isKnownIn(one.namespace()))
        .map(
            one ->
                one.obstacle(
                    "The pod cannot start empty, so the restart would bring deleted records back",
                    "if writes or deletes still time out, lower the load; check that the pods can reach each other on the service port. Otherwise the replicas differ, and only a last resort ends the wait"))
        .toList();
  }

  /** Asks for a choice if such a doubt concerns storage that would be discarded. */
  static List<Obstacle> checkLastingLosesStorage(SafetyContext context) {
    return doubts(context, NextStart.IN_LASTING_DOUBT)
        .filter(Doubted::losesStorage)
        .map(
            one ->
                one.obstacle(
                    "The change discards the pod's storage",
                    "revert the change, delete the pod %s so that it copies its records to the replicas, and repeat the change; %s"
                        .formatted(one.pod(), LastResort.DELETES_RETURN)))
        .toList();
  }

  /** A restart that ends stop-writes may bring deleted records back, but not lose a record. */
  private static Stream<Doubted> doubts(SafetyContext context, NextStart state) {
    return context.targets().stream()
        .flatMap(pod -> context.observed().agent(pod).stream())
        .flatMap(
            agent ->
                agent.nextStarts().entrySet().stream()
                    .filter(one -> one.getValue() == state)
                    .map(one -> new Doubted(context, agent.pod(), one.getKey())))
        .filter(
            one -> one.losesStorage() || (one.wouldStartEmpty() && FullNodes.of(context).isEmpty()))
        .filter(one -> !context.dataLossOverride().covers(one.namespace(), one.loss()));
  }
}
