/**
 * What one observation and the stored history say about pods, replicas and room. Facts call no
 * checks.
 */
@NullMarked
package io.acko.domain.disruption.facts;

import org.jspecify.annotations.NullMarked;
