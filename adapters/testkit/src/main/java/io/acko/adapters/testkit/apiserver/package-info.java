/**
 * A Kubernetes REST API over the simulated store, so that the real adapter can run in the
 * simulation.
 *
 * <p>Requests are answered synchronously; the transport injects faults. Not modelled:
 * authentication, tables, partial metadata, protobuf, general strategic merge patches, field
 * selectors other than those of events, and validation of built-in kinds other than immutability.
 */
@NullMarked
package io.acko.adapters.testkit.apiserver;

import org.jspecify.annotations.NullMarked;
