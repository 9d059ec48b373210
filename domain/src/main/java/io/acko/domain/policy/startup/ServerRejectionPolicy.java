package io.acko.domain.policy.startup;

import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.state.topology.PodFailures;
import io.acko.domain.status.DynamicConfigRollout;

/**
 * Fails the reconcile permanently if a pod already has the desired image and configuration, and its
 * Aerospike server refuses to start with them. This does not apply if that revision is known to
 * have run before.
 *
 * <p>Transient failures of pods are only reported. The kubelet retries them, and an open circuit
 * breaker would stop the repair of other pods.
 */
public final class ServerRejectionPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    // An open breaker would leave an unfinished dynamic change on some nodes.
    if (context
        .operatorState()
        .dynamicConfig()
        .filter(rollout -> rollout.stage() != DynamicConfigRollout.Stage.RESTORED)
        .isPresent()) {
      return new PolicyResult.InSync();
    }
    return context.observed().pods().stream()
        .flatMap(pod -> PodFailures.rejection(context.observed(), pod).stream())
        .findFirst()
        .<PolicyResult>map(PolicyResult.Fail::new)
        .orElseGet(PolicyResult.InSync::new);
  }
}
