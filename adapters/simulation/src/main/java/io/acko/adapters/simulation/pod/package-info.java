/** Runs the use cases of the pods' agents, and implements their ports. */
@NullMarked
package io.acko.adapters.simulation.pod;

import org.jspecify.annotations.NullMarked;
