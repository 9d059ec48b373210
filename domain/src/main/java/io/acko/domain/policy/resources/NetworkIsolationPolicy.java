package io.acko.domain.policy.resources;

import io.acko.domain.manifest.NetworkPolicyManifest;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectKind;
import java.util.List;
import java.util.Optional;

/** Keeps the network policy that the spec asks for, and none besides. */
public final class NetworkIsolationPolicy implements ReconcilePolicy {
  private static final List<ObjectKind> KINDS =
      List.of(ObjectKind.NETWORK_POLICY, ObjectKind.CILIUM_NETWORK_POLICY);

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    Optional<ObjectKind> wish = situation.spec().networking().policyKind();
    if (wish.isEmpty()) {
      return PolicyResult.of(withdrawn(situation, KINDS, "spec.networkPolicyConfig is off"));
    }
    if (situation.observed().kubernetes().unserved().contains(wish.get())) {
      return new PolicyResult.InSync(); // One of the other kind is better than none.
    }
    List<Step> steps = situation.apply(NetworkPolicyManifest.of(situation.observed(), wish.get()));
    return PolicyResult.of(
        steps.isEmpty()
            ? withdrawn(
                situation,
                KINDS.stream().filter(kind -> kind != wish.get()).toList(),
                "the policy of the other kind is in its place")
            : steps);
  }

  private static List<Step> withdrawn(
      ReconcileContext situation, List<ObjectKind> kinds, String why) {
    return kinds.stream()
        .map(situation.names()::networkPolicy)
        .flatMap(ref -> situation.owned(ref).stream())
        .filter(policy -> !policy.terminating())
        .map(policy -> remove(policy, why))
        .toList();
  }

  private static Step remove(ObservedObject policy, String why) {
    return new Step.Delete(
        policy.ref(), new WritePrecondition(policy.uid(), policy.version()), why);
  }
}
