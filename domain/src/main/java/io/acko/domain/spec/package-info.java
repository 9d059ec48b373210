/** The typed spec of a cluster, the template merge, and the names of the cluster's objects. */
@NullMarked
package io.acko.domain.spec;

import org.jspecify.annotations.NullMarked;
