/**
 * The read-only web page that shows the status of all clusters.
 *
 * <p>It is rendered from the operator's caches, so viewing it sends no request to the API server or
 * to an Aerospike node.
 */
@NullMarked
package io.acko.adapters.statuspage.page;

import org.jspecify.annotations.NullMarked;
