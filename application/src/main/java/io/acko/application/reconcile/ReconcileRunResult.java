package io.acko.application.reconcile;

/** How a pass ended, and what the next one of the cluster needs. */
public record ReconcileRunResult(PortRequest.Finish finish, ReconcileMemory memory) {}
