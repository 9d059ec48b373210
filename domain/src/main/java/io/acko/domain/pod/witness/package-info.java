/** The witness that a pod keeps with its data, and the doubts that end it. */
@NullMarked
package io.acko.domain.pod.witness;

import org.jspecify.annotations.NullMarked;
