/**
 * Policies that change running Aerospike nodes with info commands instead of restarts: dynamic
 * configuration and the replication factor. A change counts only after it has been read back.
 */
@NullMarked
package io.acko.domain.policy.runtime;

import org.jspecify.annotations.NullMarked;
