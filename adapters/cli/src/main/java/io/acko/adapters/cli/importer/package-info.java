/** Translates the {@code aerospike.conf} of an existing server into an AerospikeCluster. */
@NullMarked
package io.acko.adapters.cli.importer;

import org.jspecify.annotations.NullMarked;
