/**
 * The observed state of a cluster in one reconcile: its Kubernetes objects, pods and Aerospike
 * nodes. A value that could not be read is explicitly unknown.
 */
@NullMarked
package io.acko.domain.observation;

import org.jspecify.annotations.NullMarked;
