/** Prometheus metrics, and the alerts and dashboard that use them. */
@NullMarked
package io.acko.adapters.observability.metrics;

import org.jspecify.annotations.NullMarked;
