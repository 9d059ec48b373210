/**
 * Policies for the lifecycle of the whole cluster: deletion and its finalizer, hibernation and
 * resume, and template resync.
 */
@NullMarked
package io.acko.domain.policy.lifecycle;

import org.jspecify.annotations.NullMarked;
