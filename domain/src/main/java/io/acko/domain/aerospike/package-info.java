/** The model of the Aerospike server: its configuration, parameters and info protocol. */
@NullMarked
package io.acko.domain.aerospike;

import org.jspecify.annotations.NullMarked;
