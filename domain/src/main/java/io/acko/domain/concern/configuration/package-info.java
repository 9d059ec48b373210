/**
 * Maintains one ConfigMap per rack, with {@code aerospike.conf} and the init scripts.
 *
 * <p>Racks can override the configuration, so they cannot share one ConfigMap.
 */
@NullMarked
package io.acko.domain.concern.configuration;

import org.jspecify.annotations.NullMarked;
