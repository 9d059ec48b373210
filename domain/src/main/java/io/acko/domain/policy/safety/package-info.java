/**
 * Policies that protect data from changes outside the safety checks: invalid or destructive specs,
 * evictions by other controllers, and delayed writes of a former leader.
 */
@NullMarked
package io.acko.domain.policy.safety;

import org.jspecify.annotations.NullMarked;
