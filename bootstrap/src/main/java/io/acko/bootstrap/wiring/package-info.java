/** The Guice modules that bind ports to adapters. */
@NullMarked
package io.acko.bootstrap.wiring;

import org.jspecify.annotations.NullMarked;
