/**
 * The rule for where the records of one Aerospike namespace can be. {@link
 * io.acko.domain.placement.Placements} has the whole rule. This package knows nothing of Kubernetes
 * or of the servers: a store is only a name.
 */
@NullMarked
package io.acko.domain.placement;

import org.jspecify.annotations.NullMarked;
