/**
 * The reconcile policies and their input and result types. No policy depends on another policy;
 * {@code ReconcilePipeline} defines their order.
 */
@NullMarked
package io.acko.domain.policy;

import org.jspecify.annotations.NullMarked;
