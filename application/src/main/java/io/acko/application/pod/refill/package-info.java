/** The init container that empties a pod's storage for a refill. */
@NullMarked
package io.acko.application.pod.refill;

import org.jspecify.annotations.NullMarked;
