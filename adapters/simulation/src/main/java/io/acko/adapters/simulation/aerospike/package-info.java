/**
 * Runs simulated Aerospike servers in simulated pods, and implements the operator's Aerospike ports
 * on them.
 */
@NullMarked
package io.acko.adapters.simulation.aerospike;

import org.jspecify.annotations.NullMarked;
