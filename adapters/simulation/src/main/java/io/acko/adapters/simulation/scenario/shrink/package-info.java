/** Reduces a failing run to a minimal list of random choices and generates a regression test. */
@NullMarked
package io.acko.adapters.simulation.scenario.shrink;

import org.jspecify.annotations.NullMarked;
