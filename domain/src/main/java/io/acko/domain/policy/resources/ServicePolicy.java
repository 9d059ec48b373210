package io.acko.domain.policy.resources;

import io.acko.domain.api.Provisional;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;

/**
 * Manages the headless Service, the per-pod Services and the seed Service, through which external
 * clients discover the cluster. The Aerospike nodes find each other by DNS names of the headless
 * Service, so those names must resolve before a pod is ready.
 */
@Provisional(only = {"new", "evaluate"})
public final class ServicePolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    return PolicyResult.of(ServiceSteps.of(context));
  }
}
