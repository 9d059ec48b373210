package io.acko.domain.policy.resources;

import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;

/** Keeps each rack's ConfigMap in sync with the spec. */
public final class ConfigMapPolicy implements ReconcilePolicy {
  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    return PolicyResult.of(ConfigMapSteps.of(context));
  }
}
