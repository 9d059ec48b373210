/** Serves the metrics and the health probes. */
@NullMarked
package io.acko.adapters.observability.http;

import org.jspecify.annotations.NullMarked;
