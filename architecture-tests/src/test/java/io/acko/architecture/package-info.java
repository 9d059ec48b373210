/**
 * The architecture rules as tests. Each must pass on production code, fail on a counter-example,
 * and fail if it matches nothing.
 */
@NullMarked
package io.acko.architecture;

import org.jspecify.annotations.NullMarked;
