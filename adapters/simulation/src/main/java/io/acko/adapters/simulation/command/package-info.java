/** The {@code acko simulate} command. */
@NullMarked
package io.acko.adapters.simulation.command;

import org.jspecify.annotations.NullMarked;
