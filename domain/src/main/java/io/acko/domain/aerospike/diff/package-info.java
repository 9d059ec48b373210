/**
 * Compares Aerospike configurations and classifies each change: no effect, dynamic, restart, data
 * loss or forbidden.
 *
 * <p>It compares parsed {@code aerospike.conf} files instead of specs, with units and defaults
 * normalized, so the configuration of a running pod can be compared too.
 */
@NullMarked
package io.acko.domain.aerospike.diff;

import org.jspecify.annotations.NullMarked;
