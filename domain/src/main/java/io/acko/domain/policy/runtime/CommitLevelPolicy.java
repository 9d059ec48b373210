package io.acko.domain.policy.runtime;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.CommitLevel;
import io.acko.domain.aerospike.info.GetConfigContext;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.disruption.facts.SurplusNamespaces;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.state.dynamicconfig.DynamicSetting;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes a running server acknowledge a write only once it has all its replicas.
 *
 * <p>The start script sets that, but a pod from the Go operator or from 0.1.0 has an older script
 * or none. Its successor starts empty, and would erase a write that was still on its way to the
 * replica. A value from the spec stays, and so does {@code master}, which only a person can have
 * set.
 */
public final class CommitLevelPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    // A rollout reads each value back, and must find the one that it has sent.
    if (context.specUnverified() || context.operatorState().dynamicConfig().isPresent()) {
      return new PolicyResult.InSync();
    }
    List<WriteStep> steps = new ArrayList<>();
    for (String namespace : SurplusNamespaces.committingAll(context.safety())) {
      List<AerospikeEndpoint> servers =
          context.observed().pods().stream()
              .filter(pod -> leavesItToClients(context, pod, namespace))
              .flatMap(pod -> pod.node().stream())
              .toList();
      if (!servers.isEmpty()) {
        steps.add(
            new WriteStep.SendInfoCommands(
                context.names().self(), servers, List.of(commitAll(namespace))));
      }
    }
    return PolicyResult.of(steps);
  }

  /** {@link RestartedServerPolicy} would send an applied setting again, so that one stays. */
  private static boolean leavesItToClients(
      ReconcileContext context, ObservedPod pod, String namespace) {
    return !pod.terminating()
        && context
            .observed()
            .node(pod.name())
            .map(node -> CommitLevel.is(node.service().config(), namespace, CommitLevel.OFF))
            .is(true)
        && DynamicSetting.appliedTo(pod).stream()
            .filter(setting -> setting.context().equals(new GetConfigContext.Namespace(namespace)))
            .noneMatch(setting -> setting.name().equals(CommitLevel.SETTING));
  }

  private static AdminCommand commitAll(String namespace) {
    return new AdminCommand.SetConfig(
        SetConfigCommand.of(
            new GetConfigContext.Namespace(namespace), CommitLevel.SETTING, CommitLevel.ALL));
  }
}
