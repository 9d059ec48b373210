/**
 * The single-threaded discrete-event engine.
 *
 * <p>Simulation code uses no wall clock, threads or shared random source, so a seed fully
 * determines a run.
 */
@NullMarked
package io.acko.adapters.simulation.engine;

import org.jspecify.annotations.NullMarked;
