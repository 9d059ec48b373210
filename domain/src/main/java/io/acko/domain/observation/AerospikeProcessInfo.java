package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import java.time.Duration;
import java.util.List;

/**
 * Statistics of the server process and its host.
 *
 * @param freeMemoryPercent {@code system_free_mem_pct}
 * @param clockSkew {@code cluster_clock_skew_ms}
 * @param clockOutliers {@code cluster_clock_skew_outliers}: the IDs of the nodes whose clocks are
 *     far from the median. In a cluster of two nodes, the server names neither
 */
public record AerospikeProcessInfo(
    Reading<Duration> uptime,
    Reading<Integer> freeMemoryPercent,
    Reading<Long> freeMemoryBytes,
    Reading<Duration> clockSkew,
    Reading<List<String>> clockOutliers) {}
