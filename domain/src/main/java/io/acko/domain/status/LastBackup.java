package io.acko.domain.status;

import java.time.Instant;

/**
 * The newest completed backup of a cluster.
 *
 * @param name the name of the AerospikeBackup, which may have been deleted since
 * @param startTime when the backup started; later writes may be missing from it
 * @param location where the backup is stored
 */
public record LastBackup(String name, Instant startTime, Instant completionTime, String location) {}
