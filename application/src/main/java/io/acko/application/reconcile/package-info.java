/**
 * The stages of one reconcile, from observation to requeue, with its stale-cache checks and retry
 * backoff. It does no I/O: {@code ReconcileCluster} performs its requests.
 */
@NullMarked
package io.acko.application.reconcile;

import org.jspecify.annotations.NullMarked;
