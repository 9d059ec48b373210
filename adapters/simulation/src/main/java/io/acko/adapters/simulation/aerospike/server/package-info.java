/**
 * A model of Aerospike clustering, as measured on Community Edition 8.1.2.
 *
 * <p>Each call passes the current time, so the model runs both in virtual time and behind real
 * sockets. Not modelled: individual heartbeats, paused processes and indexes.
 */
@NullMarked
package io.acko.adapters.simulation.aerospike.server;

import org.jspecify.annotations.NullMarked;
