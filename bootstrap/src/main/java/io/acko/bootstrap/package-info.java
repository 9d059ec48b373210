/** The composition root: the entry point, the settings and the wiring of all adapters. */
@NullMarked
package io.acko.bootstrap;

import org.jspecify.annotations.NullMarked;
