/**
 * Keeps the history that the safety checks need and Aerospike does not report: which pods the
 * operator has stopped or emptied, which nodes have left, and whether data may be lost. The history
 * is stored in the status and updated from each observation.
 */
@NullMarked
package io.acko.domain.disruption.tracking;

import org.jspecify.annotations.NullMarked;
