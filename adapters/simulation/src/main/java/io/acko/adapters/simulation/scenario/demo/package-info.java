/** The built-in demo of {@code acko simulate} and the simulation for {@code acko plan}. */
@NullMarked
package io.acko.adapters.simulation.scenario.demo;

import org.jspecify.annotations.NullMarked;
