/**
 * Policies that restart, move or remove pods: rolling restarts, on-demand operations, the node
 * block list and scale-down. Every disruption goes through {@link
 * io.acko.domain.policy.rollout.DisruptionPlanner}.
 */
@NullMarked
package io.acko.domain.policy.rollout;

import org.jspecify.annotations.NullMarked;
