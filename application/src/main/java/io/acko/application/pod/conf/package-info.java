/** The init container that writes a pod's own {@code aerospike.conf}. */
@NullMarked
package io.acko.application.pod.conf;

import org.jspecify.annotations.NullMarked;
