/** The rules of the init containers that erase volumes and delay the server's start. */
@NullMarked
package io.acko.domain.pod.volumes;

import org.jspecify.annotations.NullMarked;
