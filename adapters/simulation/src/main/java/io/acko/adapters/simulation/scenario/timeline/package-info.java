/**
 * Records the timeline of a run for display. Recording does not affect the run, so a replay shows
 * exactly what failed.
 */
@NullMarked
package io.acko.adapters.simulation.scenario.timeline;

import org.jspecify.annotations.NullMarked;
