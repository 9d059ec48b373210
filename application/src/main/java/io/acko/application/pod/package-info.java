/**
 * The use cases of a pod's agent. They read facts through the ports, let the domain decide, and
 * carry out its decisions.
 */
@NullMarked
package io.acko.application.pod;

import org.jspecify.annotations.NullMarked;
