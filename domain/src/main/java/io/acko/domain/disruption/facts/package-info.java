/**
 * Facts about pods, replicas and capacity, derived from one observation of the cluster and the
 * history in the status. The safety checks use these facts; this package does not depend on the
 * checks.
 */
@NullMarked
package io.acko.domain.disruption.facts;

import org.jspecify.annotations.NullMarked;
