/**
 * The Aerospike adapter: sends info commands to the nodes of a cluster.
 *
 * <p>An unhealthy node often accepts a connection and never responds. All nodes therefore share one
 * deadline, every node gets a result, and commands are not retried. Responses are parsed in {@code
 * io.acko.domain.aerospike.info}, which the simulator also uses.
 */
@NullMarked
package io.acko.adapters.aerospike;

import org.jspecify.annotations.NullMarked;
