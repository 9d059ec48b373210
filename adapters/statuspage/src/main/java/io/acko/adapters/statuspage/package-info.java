/** The read-only web page that shows the status of all clusters. */
@NullMarked
package io.acko.adapters.statuspage;

import org.jspecify.annotations.NullMarked;
