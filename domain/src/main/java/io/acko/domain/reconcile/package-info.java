/** The reconcile as two pure functions: plan the steps, then evaluate their outcomes. */
@NullMarked
package io.acko.domain.reconcile;

import org.jspecify.annotations.NullMarked;
