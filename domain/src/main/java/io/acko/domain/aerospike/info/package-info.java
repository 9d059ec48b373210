/**
 * The commands and responses of the Aerospike info protocol (Community Edition 8.1.2).
 *
 * <p>A response is a value, an error or unparsable. Parsing is strict, because an error that is
 * mistaken for a value could permit an unsafe restart. The simulated and the real adapters share
 * these parsers.
 */
@NullMarked
package io.acko.domain.aerospike.info;

import org.jspecify.annotations.NullMarked;
