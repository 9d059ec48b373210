/**
 * Records the timeline of a run for display. Recording does not affect the run, so a replay shows
 * exactly what failed.
 */
@NullMarked
package io.acko.adapters.simulation.scenario.chart;

import org.jspecify.annotations.NullMarked;
