/** Generates invalid specs, and checks the verdict on a real API server's answer to each. */
@NullMarked
package io.acko.bootstrap.rejections;

import org.jspecify.annotations.NullMarked;
