package io.acko.application.reconcile;

import io.acko.application.port.runtime.ReconcileListener;
import io.acko.domain.api.Provisional;
import io.acko.domain.plan.Requeue;

/** The result of a reconcile, and the state for the cluster's next one. */
@Provisional
public record ReconcileRunResult(
    Requeue requeue, ReconcileListener.ReconcileReport report, ReconcileMemory memory) {}
