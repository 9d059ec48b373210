/** The one rule for erasing a pod's stored records, and what it reads from a file or device. */
@NullMarked
package io.acko.domain.pod.erasure;

import org.jspecify.annotations.NullMarked;
