/**
 * The contract of each port, as an abstract JUnit test class. Extend it to test an adapter. The
 * real and the simulated adapters pass the same contracts.
 *
 * <p>Start with {@link io.acko.adapters.contracts.EventRecorderContract}.
 */
@NullMarked
package io.acko.adapters.contracts;

import org.jspecify.annotations.NullMarked;
