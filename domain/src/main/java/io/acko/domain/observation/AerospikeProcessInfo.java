package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import java.time.Duration;

/**
 * Statistics of the server process and its host.
 *
 * @param freeMemoryPercent {@code system_free_mem_pct}
 * @param clockSkew {@code cluster_clock_skew_ms}
 * @param clockSkewLimit {@code cluster_clock_skew_stop_writes_sec}; zero if there is no limit
 */
public record AerospikeProcessInfo(
    Reading<Duration> uptime,
    Reading<Integer> freeMemoryPercent,
    Reading<Long> freeMemoryBytes,
    Reading<Duration> clockSkew,
    Reading<Duration> clockSkewLimit) {}
