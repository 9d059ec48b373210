package io.acko.domain.policy.runtime;

import io.acko.domain.disruption.facts.SurplusNamespaces;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.state.dynamicconfig.NamespaceDefault;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives running servers each {@link NamespaceDefault} that they lack. The agent sets these too, but
 * a pod from the Go operator or from 0.1.0 has an older script or none.
 *
 * <ul>
 *   <li>A server acknowledges a write only once it has all its replicas. The pod's successor starts
 *       empty, and would erase a write that was still on its way to the replica.
 *   <li>A cluster from the Go operator resolves conflicts by time, once its clocks have agreed.
 * </ul>
 */
public final class NamespaceDefaultsPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    if (context.specUnverified()) {
      return new PolicyResult.InSync();
    }
    List<WriteStep> steps = new ArrayList<>();
    for (NamespaceDefault setting : defaults(context)) {
      List<AerospikeEndpoint> servers =
          context.observed().pods().stream()
              .filter(pod -> setting.isDueOn(context.observed(), pod))
              .flatMap(pod -> pod.node().stream())
              .toList();
      if (!servers.isEmpty()) {
        steps.add(
            new WriteStep.SendInfoCommands(
                context.names().self(), servers, List.of(setting.command())));
      }
    }
    return PolicyResult.of(steps);
  }

  private static List<NamespaceDefault> defaults(ReconcileContext context) {
    ClusterDefaults defaults = context.names().defaults();
    List<NamespaceDefault> added = NamespaceDefault.addedByTakeover(context.spec(), defaults);
    if (context.operatorState().dynamicConfig().isPresent()) {
      // A rollout reads each value back, and must find the one that it has sent. It does not send
      // a default that the applied spec has too.
      return context.resource().appliedSpec().stream()
          .flatMap(applied -> NamespaceDefault.addedByTakeover(applied, defaults).stream())
          .filter(added::contains)
          .toList();
    }
    return Stream.concat(
            SurplusNamespaces.committingAll(context.safety()).stream()
                .map(NamespaceDefault::commitAll),
            added.stream())
        .toList();
  }
}
