/** The init containers that erase volumes and delay the server's start. */
@NullMarked
package io.acko.application.pod.volumes;

import org.jspecify.annotations.NullMarked;
