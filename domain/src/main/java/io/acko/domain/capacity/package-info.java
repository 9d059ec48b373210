/**
 * Answers "will it fit?" for every change, from the measured load and a layout of nodes. Start at
 * {@link io.acko.domain.capacity.ClusterCapacity}.
 */
@NullMarked
package io.acko.domain.capacity;

import org.jspecify.annotations.NullMarked;
