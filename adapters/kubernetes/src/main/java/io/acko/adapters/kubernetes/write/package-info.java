/** Writes owned objects, the status, annotations and Events. */
@NullMarked
package io.acko.adapters.kubernetes.write;

import org.jspecify.annotations.NullMarked;
