package io.acko.domain.policy.runtime;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.disruption.facts.RemovedNamespace;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import java.util.List;
import java.util.Optional;

/**
 * Truncates a {@link RemovedNamespace} whose records no longer fit on the pods that still have it,
 * so that the rolling restart can finish.
 *
 * <p>The user must have accepted the loss of these records. As long as they fit, they are kept
 * nevertheless, so that a revert can still save them.
 */
public final class RemovedNamespacePolicy implements ReconcilePolicy {
  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    return PolicyResult.of(
        RemovedNamespace.all(context.observed()).stream()
            .filter(namespace -> namespace.isGivenUp() && namespace.hasLeftAPod())
            .flatMap(namespace -> truncation(context, namespace).stream())
            .toList());
  }

  /** One server passes the command on to the others. */
  private static Optional<WriteStep> truncation(
      ReconcileContext context, RemovedNamespace namespace) {
    return namespace
        .crowdedServer()
        .map(
            server ->
                new WriteStep.SendInfoCommands(
                    context.names().self(),
                    List.of(server),
                    List.of(new AdminCommand.DiscardNamespace(namespace.name()))));
  }
}
