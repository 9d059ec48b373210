/**
 * A real Kubernetes control plane for tests: etcd, API server, controller manager and scheduler.
 *
 * <p>The garbage collector discovers new CRDs every 30 seconds, so cascading deletion can take that
 * long at first.
 */
@NullMarked
package io.acko.adapters.testkit.controlplane;

import org.jspecify.annotations.NullMarked;
