/** The user commands. Each parses its arguments, calls one use case and prints the result. */
@NullMarked
package io.acko.adapters.cli.command;

import org.jspecify.annotations.NullMarked;
