/**
 * Computes the status and the events from the observed state and the result of a reconcile.
 *
 * <p>The status reports only what was observed. Anything else is {@code Unknown}, so a cluster
 * without ready pods is never {@code Completed}.
 */
@NullMarked
package io.acko.domain.reconcile.report;

import org.jspecify.annotations.NullMarked;
