/** The plan of a reconcile: its steps, their outcomes and the final result. */
@NullMarked
package io.acko.domain.plan;

import org.jspecify.annotations.NullMarked;
