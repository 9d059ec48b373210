/**
 * Simulated records, partitions and migrations, as measured on server 8.1.2 with up to eight nodes.
 *
 * <p>Not modelled: racks, rosters, strong consistency, indexes, expiry and deletes.
 */
@NullMarked
package io.acko.adapters.simulation.aerospike.data;

import org.jspecify.annotations.NullMarked;
