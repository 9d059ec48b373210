/** Presents a simulation run in the terminal and as an HTML report. */
@NullMarked
package io.acko.adapters.simulation.report;

import org.jspecify.annotations.NullMarked;
