/** Reads and validates the operator's settings from options and environment variables. */
@NullMarked
package io.acko.bootstrap.config;

import org.jspecify.annotations.NullMarked;
