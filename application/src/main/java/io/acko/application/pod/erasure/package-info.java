/** Erases a pod's stored records. */
@NullMarked
package io.acko.application.pod.erasure;

import org.jspecify.annotations.NullMarked;
