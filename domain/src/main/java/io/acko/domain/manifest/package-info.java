/**
 * Builds the Kubernetes objects of a cluster from its spec. The policies decide when to apply them.
 */
@NullMarked
package io.acko.domain.manifest;

import org.jspecify.annotations.NullMarked;
