/** The simulated server's info commands, with the responses and errors of server 8.1.2. */
@NullMarked
package io.acko.adapters.simulation.aerospike.info;

import org.jspecify.annotations.NullMarked;
