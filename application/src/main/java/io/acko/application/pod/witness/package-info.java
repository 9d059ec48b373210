/** Keeps a pod's witness true while its server runs. */
@NullMarked
package io.acko.application.pod.witness;

import org.jspecify.annotations.NullMarked;
