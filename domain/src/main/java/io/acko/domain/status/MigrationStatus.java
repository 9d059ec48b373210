package io.acko.domain.status;

import java.time.Instant;

/**
 * The migration progress that the Aerospike nodes report.
 *
 * @param lastChecked when the numbers last changed. The time is not updated at every check, so that
 *     an idle cluster needs no status write
 */
public record MigrationStatus(boolean inProgress, long remainingPartitions, Instant lastChecked) {}
