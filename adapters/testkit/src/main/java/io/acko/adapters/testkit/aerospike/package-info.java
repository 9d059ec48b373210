/**
 * Simulated Aerospike servers that speak the info protocol over TCP.
 *
 * <p>Not modelled: data requests, TLS, the admin port and heartbeat packets.
 */
package io.acko.adapters.testkit.aerospike;
