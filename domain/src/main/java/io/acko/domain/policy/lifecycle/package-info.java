/**
 * Recollection: what the status no longer says of a cluster that sleeps is written into it again.
 *
 * <p>Rule: a StatefulSet whose pods sleep says itself how many they are. Where it does and the
 * status does not, nothing else is done before the status says it again.
 *
 * <p>Why: a status is lost in a restore from a backup, and whenever somebody replaces the resource.
 * Without this package such a cluster would wake in the size that is wanted by then, and its
 * servers would not wait for each other: the first would take writes for records that it does not
 * have.
 */
@NullMarked
package io.acko.domain.policy.lifecycle;

import org.jspecify.annotations.NullMarked;
