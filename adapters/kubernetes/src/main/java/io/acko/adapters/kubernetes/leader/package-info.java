/** Leader election with a Lease. */
@NullMarked
package io.acko.adapters.kubernetes.leader;

import org.jspecify.annotations.NullMarked;
