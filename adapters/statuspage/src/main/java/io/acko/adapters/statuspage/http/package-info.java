/** Serves the status page on a loopback port. */
@NullMarked
package io.acko.adapters.statuspage.http;

import org.jspecify.annotations.NullMarked;
