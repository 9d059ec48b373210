/** The one wiring of the core, which the real and the simulated operator share. */
@NullMarked
package io.acko.adapters.wiring;

import org.jspecify.annotations.NullMarked;
