/**
 * Runs many seeds in parallel. Runs share no state. This is the only simulation package that uses
 * threads and the wall clock.
 */
@NullMarked
package io.acko.adapters.simulation.scenario.seedrun;

import org.jspecify.annotations.NullMarked;
