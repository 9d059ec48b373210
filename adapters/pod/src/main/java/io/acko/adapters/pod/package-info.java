/**
 * The ports of a pod's agent on Linux. They need only {@code java.base}, so the agent stays small.
 */
@NullMarked
package io.acko.adapters.pod;

import org.jspecify.annotations.NullMarked;
