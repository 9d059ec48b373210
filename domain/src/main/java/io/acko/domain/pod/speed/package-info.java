/**
 * Decides how fast a pod's server sends its partitions. The agent raises the speed in steps while
 * it watches every member, and lowers it at the first sign of harm.
 */
@NullMarked
package io.acko.domain.pod.speed;

import org.jspecify.annotations.NullMarked;
