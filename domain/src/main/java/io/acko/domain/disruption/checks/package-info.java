/**
 * The checks that must pass before a pod is stopped. Start at {@code DisruptionGuard}, which runs
 * them. {@code SafetyCheck} lists the checks, and {@code Invariants} selects those that a
 * disruption needs.
 */
@NullMarked
package io.acko.domain.disruption.checks;

import org.jspecify.annotations.NullMarked;
