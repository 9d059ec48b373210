package io.acko.application.reconcile;

/** The result of a reconcile, and the state for the cluster's next one. */
public record ReconcileRunResult(IoRequest.Finish finish, ReconcileMemory memory) {}
