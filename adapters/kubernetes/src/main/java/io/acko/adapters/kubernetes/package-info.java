/**
 * The Kubernetes adapter: informers for reads, server-side apply for writes, and leader election.
 *
 * <p>Every write carries a precondition from the observed state and is not retried here. {@code
 * KubernetesFailureMapper} classifies all responses, because status codes alone mislead: a UID
 * mismatch is a 422 rather than a 409, and a body that violates the schema can be a 500. An apply
 * without a precondition would adopt any object with the same name.
 */
@NullMarked
package io.acko.adapters.kubernetes;

import org.jspecify.annotations.NullMarked;
