/**
 * The Aerospike configuration parameters, with one table per server version.
 *
 * <p>The server exits at the first invalid line and reports no further errors. The tables allow all
 * errors to be reported before a pod exists. They are data files, so a new server version needs
 * only a new file.
 */
@NullMarked
package io.acko.domain.aerospike.parameter;

import org.jspecify.annotations.NullMarked;
