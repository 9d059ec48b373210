package io.acko.domain.policy.startup;

import io.acko.domain.observation.CopiedRack;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.topology.AccessAddressResolver;
import java.util.Optional;

/**
 * Gives a starting pod its access addresses, which its server advertises to clients. A pod that
 * cannot determine these addresses itself waits until this policy writes them to an annotation.
 *
 * <p>External node addresses and node ports are in objects that a database pod should not have RBAC
 * permission to read. While an address is unknown, the pod keeps waiting, because a wrong address
 * would send clients to the wrong server (B100 in faults-of-other-operators.md). The address of a
 * running server is never changed. If that address becomes outdated, the condition {@code Degraded}
 * reports it.
 */
public final class AccessAddressPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    return PolicyResult.of(
        context.observed().pods().stream()
            .filter(ObservedPod::awaitsAddresses)
            .filter(pod -> CopiedRack.awaitedBy(context.observed(), pod).isEmpty())
            .flatMap(pod -> addresses(context, pod).map(text -> annotate(pod, text)).stream())
            .toList());
  }

  /**
   * Returns the pod's access addresses. They follow the spec that its StatefulSet was built from,
   * so that they match the placeholders in the pod's configuration file.
   */
  private static Optional<String> addresses(ReconcileContext context, ObservedPod pod) {
    Optional<ReconcileContext> deployed =
        context.topology().forRack(pod.rack()).flatMap(context::withSpecOf);
    if (deployed.isEmpty() && context.specUnverified()) {
      return Optional.empty();
    }

    var resolver = new AccessAddressResolver(deployed.orElse(context).observed());
    return resolver.of(pod).known().filter(text -> !text.isEmpty());
  }

  private static WriteStep annotate(ObservedPod pod, String text) {
    return WriteStep.Annotate.of(pod, ObjectNames.ADVERTISED_ADDRESSES, text);
  }
}
