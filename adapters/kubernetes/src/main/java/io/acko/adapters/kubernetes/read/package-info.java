/** Uncached reads, and the conversion of Kubernetes objects to domain values. */
@NullMarked
package io.acko.adapters.kubernetes.read;

import org.jspecify.annotations.NullMarked;
