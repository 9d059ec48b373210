/** Logs the outcome of each reconcile. */
@NullMarked
package io.acko.adapters.observability.logging;

import org.jspecify.annotations.NullMarked;
