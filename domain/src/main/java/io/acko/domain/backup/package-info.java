/**
 * Decides when a backup or restore runs, whether it worked, and which backups are kept (ADR 0083).
 * Start at {@link io.acko.domain.backup.BackupPlanner}.
 */
@NullMarked
package io.acko.domain.backup;

import org.jspecify.annotations.NullMarked;
