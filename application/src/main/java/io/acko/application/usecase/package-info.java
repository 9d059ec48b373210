/**
 * The use cases that adapters call: reconcile, admit, plan, edit and force a retry.
 *
 * <p>User requests such as pause and restart are written to the AerospikeCluster resource, so they
 * reach the current leader and survive an operator restart.
 */
@NullMarked
package io.acko.application.usecase;

import org.jspecify.annotations.NullMarked;
