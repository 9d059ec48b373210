/** The use cases that prepare each start of a pod's server, and follow it until it is filled. */
@NullMarked
package io.acko.application.pod.start;

import org.jspecify.annotations.NullMarked;
