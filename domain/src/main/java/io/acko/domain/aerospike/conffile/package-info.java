/**
 * The syntax tree of {@code aerospike.conf}, with its parser and writer.
 *
 * <p>The tree allows a rendered file to be parsed and compared, and it cannot hold a value that
 * would inject another line.
 */
@NullMarked
package io.acko.domain.aerospike.conffile;

import org.jspecify.annotations.NullMarked;
