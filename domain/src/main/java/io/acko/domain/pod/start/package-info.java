/** The rules for each start of a pod's server: when it may start, and with which settings. */
@NullMarked
package io.acko.domain.pod.start;

import org.jspecify.annotations.NullMarked;
