/** Sends info commands to Aerospike nodes. */
@NullMarked
package io.acko.adapters.aerospike.info;

import org.jspecify.annotations.NullMarked;
