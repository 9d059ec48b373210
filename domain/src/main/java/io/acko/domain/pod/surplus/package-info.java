/** The proof that the running servers hold every replica of a pod's records. */
@NullMarked
package io.acko.domain.pod.surplus;

import org.jspecify.annotations.NullMarked;
