/** The rules of the init container that writes a pod's own {@code aerospike.conf}. */
@NullMarked
package io.acko.domain.pod.conf;

import org.jspecify.annotations.NullMarked;
