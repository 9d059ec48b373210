/** Ports to the Kubernetes API server. */
@NullMarked
package io.acko.application.port.kubernetes;

import org.jspecify.annotations.NullMarked;
