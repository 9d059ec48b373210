package io.acko.domain.policy.resources;

import io.acko.domain.manifest.ServiceManifests;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.Computation;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.NetworkSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Manages the headless Service, the per-pod Services and the seed Service. The mesh seeds are names
 * in the headless Service, so they must resolve before a pod is ready.
 */
public final class ServicePolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    return PolicyResult.of(steps(context));
  }

  static List<WriteStep> steps(ReconcileContext context) {
    Computation.HeadlessService headless =
        new Computation.HeadlessService(context.resource().withoutObservedState());
    List<WriteStep> steps = new ArrayList<>(context.apply(context.cache().get(headless)));
    steps.addAll(PodServices.of(context));
    steps.addAll(seedService(context));
    return steps;
  }

  private static List<WriteStep> seedService(ReconcileContext context) {
    Optional<NetworkSettings.SeedLoadBalancer> desired =
        context.spec().networking().seedLoadBalancer();
    if (desired.isPresent()) {
      return ClientServices.apply(
          context, ServiceManifests.seed(context.resource(), desired.get()));
    }
    String reason = "spec.seedsFinderServices.loadBalancer was removed";
    return context
        .owned(context.names().seedService())
        .map(service -> ClientServices.remove(service, reason))
        .orElse(List.of());
  }
}
