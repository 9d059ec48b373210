/**
 * Decides whether a running pod can take an edit of its pod spec without a restart. That is so if
 * the edit changes nothing for the pod, or only CPU and memory, which the kubelet can resize.
 */
@NullMarked
package io.acko.domain.policy.resize;

import org.jspecify.annotations.NullMarked;
