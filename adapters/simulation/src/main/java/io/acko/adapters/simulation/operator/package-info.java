/**
 * Runs the real reconcile loop inside the simulation. Each port request is a separate event, so
 * state can change, or the process can crash, between any two requests.
 */
@NullMarked
package io.acko.adapters.simulation.operator;

import org.jspecify.annotations.NullMarked;
