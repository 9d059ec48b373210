/**
 * Keeps the history that the safety checks need and Aerospike does not report: which pods the
 * operator has stopped or emptied, which restarts had no effect, which nodes have left or have run
 * out of storage blocks, and whether data may be lost. The history is stored in the status and
 * updated from each observation. Start at {@code DisruptionStateTracker}, which lists the steps in
 * order.
 */
@NullMarked
package io.acko.domain.disruption.tracking;

import org.jspecify.annotations.NullMarked;
