/** The Guice wiring of the use cases, which the real and the simulated operator share. */
@NullMarked
package io.acko.adapters.wiring;

import org.jspecify.annotations.NullMarked;
