package io.acko.domain.disruption.checks;

import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.FullNodes;
import io.acko.domain.disruption.facts.RefillRequest;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.facts.SuccessorStorage;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.observation.NextStart;
import io.acko.domain.state.topology.SurplusRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Lets a planned restart wait while the pod's agent doubts that the other servers have all its
 * records. The pod would keep its storage, and load the deleted records that are still in it.
 */
final class OpenDoubts {
  private OpenDoubts() {}

  /** Waits for a doubt that the agent normally refutes within seconds. */
  static List<String> checkRecent(SafetyContext context) {
    return context.targets().stream()
        .flatMap(
            pod ->
                namespaces(context, pod, NextStart.IN_DOUBT).stream()
                    .map(
                        name ->
                            "a delete in namespace %s has timed out on %s, and its agent is checking that no replica lacks a record"
                                .formatted(name, pod)))
        .toList();
  }

  /** Asks for a choice about a doubt that may not end by itself. */
  static List<Obstacle> checkLasting(SafetyContext context) {
    List<Obstacle> obstacles = new ArrayList<>();
    for (String pod : context.targets()) {
      List<String> names =
          namespaces(context, pod, NextStart.IN_LASTING_DOUBT).stream()
              .filter(name -> context.operatorState().disruption().deletes().isKnownIn(name))
              .toList();
      if (!names.isEmpty()) {
        String message =
            "namespace %s has had deletes, and the restart would bring those records back: %s cannot start empty, because deletes have timed out on it, and its agent cannot confirm that the other replicas have all its records"
                .formatted(String.join(", ", names), pod);
        obstacles.add(
            Obstacle.of(message, context.dataLossOverride().offer(names, Loss.DELETES))
                .withAction(
                    "if deletes still time out, lower the load or give the pods more CPU; check that the pods can reach each other on the service port"));
      }
    }
    return obstacles;
  }

  /** While a node is full, another check allows only the restarts that add room. */
  private static List<String> namespaces(SafetyContext context, String pod, NextStart doubt) {
    return context.observed().agent(pod).stream()
        .flatMap(agent -> agent.nextStarts().entrySet().stream())
        .filter(one -> one.getValue() == doubt && FullNodes.of(context).isEmpty())
        .map(Map.Entry::getKey)
        .filter(name -> wouldBeEmptied(context, pod, name))
        .filter(name -> !context.dataLossOverride().covers(name, Loss.DELETES))
        .toList();
  }

  private static boolean wouldBeEmptied(SafetyContext context, String pod, String namespace) {
    return RefillRequest.namespaces(context, pod).anyMatch(namespace::equals)
        || (SurplusRecords.allowed(context.observed()).contains(namespace)
            && new SuccessorStorage(context, pod).loadsOldFiles(namespace));
  }
}
