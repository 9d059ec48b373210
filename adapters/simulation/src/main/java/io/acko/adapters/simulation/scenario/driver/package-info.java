/**
 * Input values for the spec fuzzer. The fields are read from the CRDs, so new fields are covered
 * automatically.
 */
@NullMarked
package io.acko.adapters.simulation.scenario.driver;

import org.jspecify.annotations.NullMarked;
