/**
 * The Aerospike configuration of a rack: its hash, ports, validation and rendered {@code
 * aerospike.conf}.
 */
@NullMarked
package io.acko.domain.aerospike.config;

import org.jspecify.annotations.NullMarked;
