/**
 * The ports: interfaces over domain types that adapters implement. A port's contract test runs on
 * both the real and the simulated adapter.
 */
@NullMarked
package io.acko.application.port;

import org.jspecify.annotations.NullMarked;
