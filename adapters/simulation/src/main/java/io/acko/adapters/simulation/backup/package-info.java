/**
 * Simulates backups: the adapters of their ports, the Job controller, the containers of a Job and
 * the backup store.
 */
@NullMarked
package io.acko.adapters.simulation.backup;

import org.jspecify.annotations.NullMarked;
