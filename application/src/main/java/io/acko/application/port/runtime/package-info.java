/**
 * Ports to the Aerospike nodes and to the operator process: time, threads, leadership, listeners.
 */
@NullMarked
package io.acko.application.port.runtime;

import org.jspecify.annotations.NullMarked;
