/** The status of an {@code AerospikeCluster}, including the state that the operator persists. */
@NullMarked
package io.acko.domain.status;

import org.jspecify.annotations.NullMarked;
