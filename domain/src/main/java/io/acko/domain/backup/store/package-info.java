/**
 * The files in a backup store, and which of its backups are good (ADR 0092). Start at {@link
 * io.acko.domain.backup.store.BackupHistory}.
 */
@NullMarked
package io.acko.domain.backup.store;

import org.jspecify.annotations.NullMarked;
