/** Exports each reconcile as an OpenTelemetry trace. */
@NullMarked
package io.acko.adapters.observability.tracing;

import org.jspecify.annotations.NullMarked;
