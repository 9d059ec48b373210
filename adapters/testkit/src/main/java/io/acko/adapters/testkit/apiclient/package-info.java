/**
 * An in-process transport from the fabric8 client to the simulated API server.
 *
 * <p>Requests and client tasks run on the simulation thread. The exception is the real timer that
 * the client uses to reopen a watch. Virtual time stops during that wait, but the number of
 * attempts is not deterministic.
 */
@NullMarked
package io.acko.adapters.testkit.apiclient;

import org.jspecify.annotations.NullMarked;
