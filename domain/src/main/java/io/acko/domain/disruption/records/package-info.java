/**
 * Compares the history in the status with one observation, and so finds out where the records are
 * now. Start with {@link io.acko.domain.disruption.records.NamespaceRecords}. The rule that it
 * applies is {@link io.acko.domain.placement.Placements}, and the package {@code tracking} updates
 * the history.
 */
@NullMarked
package io.acko.domain.disruption.records;

import org.jspecify.annotations.NullMarked;
