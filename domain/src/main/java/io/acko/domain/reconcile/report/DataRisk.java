package io.acko.domain.reconcile.report;

import io.acko.domain.disruption.ForeignNodes;
import io.acko.domain.disruption.RestartDowntime;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.PossibleDataLoss;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;

/** The content of the condition {@code DataAtRisk}. */
record DataRisk(Status status, String reason, String message) {
  static final String FOREIGN_NODE = "ForeignNode";
  static final String RECORDS_MAY_BE_LOST = "RecordsMayBeLost";
  private static final String RECORDS_UNAVAILABLE = "RecordsUnavailable";

  /** Returns the most severe risk. A foreign node needs action sooner than a loss in the past. */
  static Optional<DataRisk> of(StatusInput input) {
    Optional<DataRisk> foreignNode =
        ForeignNodes.detect(input.observed(), input.operatorState(), input.now())
            .map(message -> new DataRisk(Status.TRUE, FOREIGN_NODE, message));
    Optional<DataRisk> lostNodes = lostNodes(input);
    return input
        .operatorState()
        .possibleDataLoss()
        .filter(_ -> foreignNode.isEmpty() || lostNodes.isPresent())
        .map(
            loss ->
                new DataRisk(
                    Status.TRUE, RECORDS_MAY_BE_LOST, describe(loss) + advice(input, loss)))
        .or(() -> foreignNode)
        .or(() -> lostNodes);
  }

  /** Has no time, which changes until the status is saved and would make each event a new one. */
  static String describe(PossibleDataLoss loss) {
    return "Records of namespace "
        + String.join(", ", loss.namespaces())
        + " may be lost: "
        + String.join(", ", loss.pods())
        + " had stopped without keeping the data, and the other nodes may have had no replica.";
  }

  private static String advice(StatusInput input, PossibleDataLoss loss) {
    return input.operatorState().disruption().lostNodes().isEmpty()
        ? " Check the records and restore missing ones from a backup; this report ends "
            + PossibleDataLoss.RETENTION.toHours()
            + " hours after the loss at "
            + loss.time().truncatedTo(ChronoUnit.SECONDS)
            + "."
        : " Do not delete any other pod until the cluster is stable.";
  }

  private static Optional<DataRisk> lostNodes(StatusInput input) {
    DisruptionState state = input.operatorState().disruption();
    Set<String> lost = state.lostNodes().keySet();
    if (lost.isEmpty()) {
      return Optional.empty();
    }
    String left =
        "Aerospike nodes that left since the cluster was last stable: " + String.join(", ", lost);
    boolean hasReplica =
        state.lastStable().stream()
            .flatMap(stable -> stable.storage().replicas().values().stream())
            .allMatch(replicas -> replicas > lost.size());
    if (hasReplica) {
      return Optional.of(
          new DataRisk(
              Status.TRUE,
              "NodesLost",
              left
                  + ". Do not delete any other pod until the cluster is stable, because it may hold"
                  + " the last replica of a record."));
    }
    boolean planned =
        lost.stream().allMatch(state.journal()::restarts)
            && input.observed().pods().stream().noneMatch(DataRisk::hasFailed);
    return RestartDowntime.describe(input.observed().resource(), state)
        .filter(_ -> planned)
        .map(downtime -> new DataRisk(Status.FALSE, RECORDS_UNAVAILABLE, left + ". " + downtime))
        .or(
            () ->
                Optional.of(
                    new DataRisk(
                        Status.TRUE,
                        RECORDS_UNAVAILABLE,
                        left
                            + ". Some records may be unavailable until these nodes return with"
                            + " their data, so do not delete their pods or PVCs.")));
  }

  /** A server that fails after its planned restart loses the writes that it had not flushed. */
  private static boolean hasFailed(ObservedPod pod) {
    return pod.server() == ServerContainerState.UNKNOWN
        || (pod.server() == ServerContainerState.ENDED && !pod.terminating());
  }
}
