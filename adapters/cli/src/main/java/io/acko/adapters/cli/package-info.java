/** The command line: every {@code acko} command except {@code run} and {@code simulate}. */
@NullMarked
package io.acko.adapters.cli;

import org.jspecify.annotations.NullMarked;
