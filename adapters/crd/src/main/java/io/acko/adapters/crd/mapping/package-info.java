/** Converts between Kubernetes JSON and domain values. */
@NullMarked
package io.acko.adapters.crd.mapping;

import org.jspecify.annotations.NullMarked;
