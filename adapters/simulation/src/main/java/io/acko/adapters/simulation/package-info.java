/** A deterministic simulation of Kubernetes and Aerospike that implements the operator's ports. */
@NullMarked
package io.acko.adapters.simulation;

import org.jspecify.annotations.NullMarked;
