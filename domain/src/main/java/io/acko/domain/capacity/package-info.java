/**
 * Predicts whether the records still fit on the Aerospike nodes after a change, such as a restart,
 * a scale-down or a lower limit. Start at {@link io.acko.domain.capacity.ClusterCapacity}.
 */
@NullMarked
package io.acko.domain.capacity;

import org.jspecify.annotations.NullMarked;
