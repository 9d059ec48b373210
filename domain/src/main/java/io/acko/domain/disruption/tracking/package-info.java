/**
 * Updates the stored history from each observation: the journal, lost nodes, refills and lost data.
 */
@NullMarked
package io.acko.domain.disruption.tracking;

import org.jspecify.annotations.NullMarked;
