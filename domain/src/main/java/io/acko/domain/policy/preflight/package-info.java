/**
 * The preflight: a short-lived pod starts a changed image, configuration or container before the
 * ConfigMaps and StatefulSets are updated, so that a bad change reaches no database pod.
 */
@NullMarked
package io.acko.domain.policy.preflight;

import org.jspecify.annotations.NullMarked;
