package io.acko.domain.policy.resources;

import io.acko.domain.manifest.NetworkPolicyManifest;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Manages the NetworkPolicy or CiliumNetworkPolicy that the spec requests, and a second policy of
 * the same kind for the preflight pods.
 *
 * <p>Community Edition has no authentication: any server that reaches the heartbeat port joins the
 * cluster and receives data. Any client can delete all data. When the user switches between the two
 * kinds of network policy, the old one is therefore deleted only once the new one exists.
 *
 * <p>If the requested policy cannot be written, a new cluster creates no pod. A cluster that has
 * pods keeps running and is still updated and repaired, and its status reports the missing policy.
 */
public final class NetworkIsolationPolicy implements ReconcilePolicy {
  private static final List<ObjectKind> KINDS =
      List.of(ObjectKind.NETWORK_POLICY, ObjectKind.CILIUM_NETWORK_POLICY);

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    Optional<ObjectKind> unserved = context.observed().unservedNetworkPolicy();
    if (unserved.isPresent() && context.isBeforeFirstPod()) {
      return PolicyResult.waitFor(
          Reason.NETWORK_POLICY_MISSING,
          "No pod is created until the requested "
              + unserved.get().kind()
              + " exists. Its CRD is not installed, or the operator may not list it");
    }
    return PolicyResult.of(steps(context));
  }

  static List<WriteStep> steps(ReconcileContext context) {
    Optional<ObjectKind> desiredKind = context.spec().networking().policyKind();
    if (desiredKind.isEmpty()) {
      return delete(context, KINDS, "spec.networkPolicyConfig is disabled");
    }
    if (context.observed().unservedNetworkPolicy().isPresent()) {
      return List.of(); // The CRD is missing. A policy of the other kind is better than none.
    }
    List<WriteStep> steps =
        Stream.of(
                NetworkPolicyManifest.of(context.observed(), desiredKind.get()),
                NetworkPolicyManifest.ofPreflight(context.observed(), desiredKind.get()))
            .flatMap(policy -> context.apply(policy).stream())
            .toList();
    return steps.isEmpty()
        ? delete(
            context,
            KINDS.stream().filter(kind -> kind != desiredKind.get()).toList(),
            "a network policy of the other kind has replaced it")
        : steps;
  }

  private static List<WriteStep> delete(
      ReconcileContext context, List<ObjectKind> kinds, String why) {
    return kinds.stream()
        .flatMap(kind -> context.names().networkPolicies(kind).stream())
        .flatMap(ref -> context.delete(ref, why).stream())
        .toList();
  }
}
