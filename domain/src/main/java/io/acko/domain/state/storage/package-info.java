/**
 * The PVCs of a cluster and their initialization state.
 *
 * <p>A PVC outlives its pod and its cluster, and Kubernetes gives it to any pod with the same name.
 * Ownership is therefore recorded in a label and never inferred from a name suffix.
 */
@NullMarked
package io.acko.domain.state.storage;

import org.jspecify.annotations.NullMarked;
