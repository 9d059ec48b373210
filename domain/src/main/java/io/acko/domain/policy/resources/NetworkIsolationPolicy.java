package io.acko.domain.policy.resources;

import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.manifest.NetworkPolicyManifest;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.OperatorLocation;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Manages the NetworkPolicy or CiliumNetworkPolicy of a cluster, and a second policy of the same
 * kind for the preflight pods.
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

  private static final Set<FailureReason> REFUSALS =
      Set.of(
          FailureReason.FORBIDDEN,
          FailureReason.QUOTA_EXCEEDED,
          FailureReason.WEBHOOK_DENIED,
          FailureReason.OBJECT_INVALID,
          FailureReason.UNRECOGNIZED_REJECTION);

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

  /**
   * Updates an existing policy that admits the operator at another location, for example after a
   * replica on another machine has become the leader. This cannot wait until the spec is applied,
   * because an operator that reaches no server cannot protect the cluster.
   */
  public static PolicyResult admitOperator(ReconcileContext accepted) {
    ObservedCluster observed = accepted.observed();
    Optional<OperatorLocation> operator = observed.kubernetes().operator();
    if (operator.isEmpty()
        || accepted.specUnverified()
        || !observed.resource().defaults().hasNetworkPolicy()) {
      return new PolicyResult.InSync();
    }
    return PolicyResult.of(
        observed.networkPolicyKind().stream()
            .filter(
                kind -> {
                  Optional<ObservedObject> policy =
                      accepted.owned(observed.names().networkPolicy(kind));
                  return policy.isPresent()
                      && !OperatorLocation.recordedIn(policy).equals(operator.get());
                })
            .flatMap(kind -> accepted.apply(NetworkPolicyManifest.of(observed, kind)).stream())
            .toList());
  }

  /** If the platform has refused a network policy, adds to the error how to do without it. */
  public static StepOutcome withAdvice(WriteStep step, StepOutcome outcome) {
    if (!(step instanceof WriteStep.Apply
        && KINDS.contains(step.target().kind())
        && outcome instanceof StepOutcome.Failed(Failure failure)
        && REFUSALS.contains(failure.reason()))) {
      return outcome;
    }
    // The message has the advice, because the breaker stores nothing else of a failure.
    return new StepOutcome.Failed(
        new Failure.Rejected(
            failure.reason(),
            "The network policy was refused. If the platform allows none, set"
                + " spec.networkPolicyConfig.enabled to false, and restrict access in another way. "
                + failure.message()));
  }

  static List<WriteStep> steps(ReconcileContext context) {
    Optional<ObjectKind> desiredKind = context.observed().networkPolicyKind();
    if (desiredKind.isEmpty()) {
      return delete(
          context, KINDS, "spec.networkPolicyConfig is disabled, or the pods use the host network");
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
