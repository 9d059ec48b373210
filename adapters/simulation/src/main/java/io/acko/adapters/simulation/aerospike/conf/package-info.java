/**
 * The simulated server's configuration parser, with the parameters and errors of server 8.1.2.
 *
 * <p>It deliberately shares no code with the operator, so that each checks the other.
 */
@NullMarked
package io.acko.adapters.simulation.aerospike.conf;

import org.jspecify.annotations.NullMarked;
