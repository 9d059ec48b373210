/**
 * The rules of the init container for a refill, which is a restart in which the pod returns with
 * empty storage and gets its records from the other replicas.
 */
@NullMarked
package io.acko.domain.pod.refill;

import org.jspecify.annotations.NullMarked;
