/** Startup, shutdown, health checks and threads of the operator process. */
@NullMarked
package io.acko.bootstrap.lifecycle;

import org.jspecify.annotations.NullMarked;
