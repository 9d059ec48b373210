/**
 * Simulated records, partitions and migrations, as measured on server 8.1.2 with up to eight nodes.
 *
 * <p>Not modelled: racks, rosters, strong consistency and indexes.
 */
@NullMarked
package io.acko.adapters.simulation.aerospike.data;

import org.jspecify.annotations.NullMarked;
