/**
 * Revocation: a disruption that was announced and is given up is made impossible.
 *
 * <p>Rule: the pod or StatefulSet that it named gets another version before anything else is taken.
 *
 * <p>Why: the write that begins a disruption may be on its way for any time, in a process that
 * stands still or in a request that timed out. No API server asks who holds the lease; it only
 * compares the version. Without this package such a write would take its pod while the next leader
 * has taken another (ADR 0047).
 */
@NullMarked
package io.acko.domain.policy.safety;

import org.jspecify.annotations.NullMarked;
