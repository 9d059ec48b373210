/**
 * Parses the scenario files of {@code acko simulate}.
 *
 * <p>The page "Scenario file format" describes the fields.
 *
 * <p>All errors are reported together, each with its line, value and remedy. Unknown fields are
 * errors, because ignoring them would test something other than what the author intended.
 */
@NullMarked
package io.acko.adapters.simulation.scenario.script.file;

import org.jspecify.annotations.NullMarked;
