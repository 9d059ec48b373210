/** What a pod's agent can see and do: files, storage, the network, a clock and a log. */
@NullMarked
package io.acko.application.port.pod;

import org.jspecify.annotations.NullMarked;
