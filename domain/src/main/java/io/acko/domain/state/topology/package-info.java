/**
 * The layout of a cluster's pods over racks, their revisions, and the progress of hibernation and
 * on-demand operations.
 *
 * <p>A spec change must reach every affected pod, and an operator upgrade must restart none. The
 * pod spec hash therefore covers what the user wrote, not the generated pod template.
 */
@NullMarked
package io.acko.domain.state.topology;

import org.jspecify.annotations.NullMarked;
