/**
 * Judges the facts by the six safety invariants. {@code DisruptionGuard} is the entry, and {@code
 * SafetyCheck} lists the checks.
 */
@NullMarked
package io.acko.domain.disruption.checks;

import org.jspecify.annotations.NullMarked;
