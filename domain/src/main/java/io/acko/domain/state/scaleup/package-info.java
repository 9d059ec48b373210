/**
 * Calculates how far each rack may scale up.
 *
 * <p>A scale-up must avoid two cases that Aerospike does not report: a ninth node, and a node that
 * starts with stale data.
 */
@NullMarked
package io.acko.domain.state.scaleup;

import org.jspecify.annotations.NullMarked;
