package io.acko.adapters.simulation.api;

import io.acko.adapters.simulation.operator.OperatorListener;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ResourceVersion;
import java.util.Optional;

/**
 * Captures the result of the next reconcile. A reconcile counts only if it starts from now on, and
 * plans from a given version of the cluster resource or a later version.
 */
final class NextReconcile implements OperatorListener {
  private final ResourceVersion version;
  private boolean started;
  private Optional<ReconcileRunResult> result = Optional.empty();

  NextReconcile(ResourceVersion version) {
    this.version = version;
  }

  Optional<ReconcileRunResult> result() {
    return result;
  }

  @Override
  public void onReconcileStart(ClusterKey key) {
    started = true;
  }

  @Override
  public void onReconcileEnd(ClusterKey key, ReconcileRunResult end) {
    if (started
        && result.isEmpty()
        && end.report().decision().filter(this::isCurrent).isPresent()) {
      result = Optional.of(end);
    }
  }

  private boolean isCurrent(ReconcileDecision decision) {
    return decision.observed().resource().version().isAtLeast(version);
  }
}
