/** The built-in demo of {@code acko simulate} and the simulation for {@code acko plan}. */
@NullMarked
package io.acko.adapters.simulation.scenario.story;

import org.jspecify.annotations.NullMarked;
