package io.acko.domain.policy;

import io.acko.domain.api.Provisional;

/** Reconciles one aspect of a cluster. Policies do not depend on each other. */
@FunctionalInterface
@Provisional
public interface ReconcilePolicy {

  /** Decides what to do next. This is a pure function. */
  PolicyResult evaluate(ReconcileContext context);
}
