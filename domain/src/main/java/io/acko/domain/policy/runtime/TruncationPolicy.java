package io.acko.domain.policy.runtime;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.disruption.records.ClusterTruncations;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.status.Truncation;
import java.util.List;
import java.util.Optional;

/**
 * Applies truncations again after a server has loaded the truncated records from its files. Each
 * truncation keeps its original time, so newer records stay.
 *
 * <p>The servers ignore a truncation that they have already stored, so it is undone first (server
 * 8.1.2). The policy does that only for a truncation in the stored status, from which a later
 * reconcile can finish the work.
 */
public final class TruncationPolicy implements ReconcilePolicy {
  /** Each truncation makes every server scan its index on several threads. */
  private static final int MOST_AT_ONCE = 8;

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    ObservedCluster observed = context.observed();
    List<Truncation> stored = observed.storedState().disruption().deletes().pendingTruncations();
    return PolicyResult.of(
        context.operatorState().disruption().deletes().pendingTruncations().stream()
            .filter(stored::contains)
            .limit(MOST_AT_ONCE)
            .flatMap(truncation -> step(context, truncation).stream())
            .toList());
  }

  /** One member passes the commands on to the others. */
  private static Optional<WriteStep> step(ReconcileContext context, Truncation truncation) {
    List<AdminCommand> commands =
        List.of(new AdminCommand.UndoTruncation(truncation), new AdminCommand.Truncate(truncation));
    return ClusterTruncations.of(context.observed(), truncation.namespace()).stream()
        .flatMap(
            cluster ->
                context.observed().servers().stream()
                    .filter(server -> cluster.members().containsKey(server.pod())))
        .findFirst()
        .map(
            member ->
                new WriteStep.SendInfoCommands(context.names().self(), List.of(member), commands));
  }
}
