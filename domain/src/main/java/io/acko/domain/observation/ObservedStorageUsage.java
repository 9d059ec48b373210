package io.acko.domain.observation;

import io.acko.domain.failure.Reading;

/**
 * The storage usage of a namespace on one node, for any storage engine. A limit of 0 is disabled.
 *
 * @param totalBytes {@code data_total_bytes}
 * @param usedPercentLimit {@code stop-writes-used-pct}: writes stop above it
 * @param availablePercent the space left in free blocks
 * @param availablePercentLimit {@code stop-writes-avail-pct}: writes stop below it
 * @param systemMemoryPercentLimit {@code stop-writes-sys-memory-pct}: writes stop when the host
 *     uses more memory
 */
public record ObservedStorageUsage(
    Reading<Long> totalBytes,
    Reading<Long> usedBytes,
    Reading<Integer> usedPercent,
    Reading<Integer> usedPercentLimit,
    Reading<Integer> availablePercent,
    Reading<Integer> availablePercentLimit,
    Reading<Integer> systemMemoryPercentLimit) {}
