/**
 * Logs, metrics, traces and health probes.
 *
 * <p>All reconcile telemetry derives from one {@code ReconcileReport}, so it is consistent with the
 * cluster's status.
 */
@NullMarked
package io.acko.adapters.observability;

import org.jspecify.annotations.NullMarked;
