/** Executes the actions of a scenario, and records the built-in runs of {@code acko simulate}. */
@NullMarked
package io.acko.adapters.simulation.scenario.script;

import org.jspecify.annotations.NullMarked;
