/**
 * A simulated Kubernetes: versioned store, server-side apply, lagging watches, and the controllers
 * that turn a StatefulSet into ready pods. Conformance tests compare it with a real control plane.
 *
 * <p>Not modeled: admission beyond hooks, conversion, pagination, quantity normalization, volume
 * contents, networking, most defaulting, version bumps from no-op scale writes, status field
 * ownership, StatefulSet maxUnavailable and PDB percentages.
 */
@NullMarked
package io.acko.adapters.simulation.kubernetes;

import org.jspecify.annotations.NullMarked;
