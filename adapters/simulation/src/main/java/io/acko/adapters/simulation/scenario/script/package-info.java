/**
 * Runs user-written scenario files in virtual time. A scenario passes if no acknowledged write is
 * lost and the cluster becomes stable.
 */
@NullMarked
package io.acko.adapters.simulation.scenario.script;

import org.jspecify.annotations.NullMarked;
